/**
 * Fills the database of country-risk with open returns and their newest reviews: made by the code of the service, one verdict for all that
 * read alike, and copied in. Registering a million through the door would take hours; what is measured begins after it.
 */
import { randomBytes } from 'node:crypto';
import pg from 'pg';
import { DESTINATIONS, generatedReturn, randomOf } from './generated-returns.mjs';

const app = (path) => import(new URL(`../../dist/apps/country-risk/src/${path}`, import.meta.url).href);
const { computeVerdict } = await app('review/made-review.js');
const { signatureOf, verdictKey } = await app('review/case-signature.js');
const { canonicalCase, reviewCaseOf } = await app('review/review-case.js');
const { endOfShared, withoutTrace } = await app('review/renewal.js');
const { readProfile } = await app('country/profile.js');

/** Version 7, of a time before now: what is written later lies behind it. */
function idOf(milliseconds) {
  const time = milliseconds.toString(16).padStart(12, '0');
  const tail = randomBytes(10).toString('hex');
  return `${time.slice(0, 8)}-${time.slice(8)}-7${tail.slice(0, 3)}-8${tail.slice(3, 6)}-${tail.slice(6, 18)}`;
}
const literal = (value) => (value === null ? 'NULL' : `'${String(value).replaceAll("'", "''")}'`);
const BATCH = 1_000;

const INSERT = {
  review_input: 'case_ref, revision, authority, country, region, recorded_at, input, stale',
  risk_review:
    'review_id, case_ref, revision, version, as_of, ends_on, profile_version, rulebook_digest, outcome_digest, trace_digest, individual_level, destination_level, overall_level, factors, cause, made_at',
  reviewed_return:
    'case_ref, authority, country, region, revision, review_version, review_id, profile_version, rulebook_digest, outcome_digest, ends_on, due_on, scheme, signature, signature_ends, window_latest, assessed_first, assessed_last, own_notes',
};

/** Ids made here have an 8 where a UUID may also have one of these. */
const COPIES = ['9', 'a', 'b'];

/** Regions of each destination with those of another one that has the same indicators, so many places further. */
function moves(profiles, further) {
  const alike = {};
  for (const { country, regions } of DESTINATIONS) {
    const values = profiles.get(country).indicators.map(({ indicator, value }) => `${indicator} ${String(value)}`);
    (alike[values.sort().join()] ??= []).push({ country, regions });
  }
  return Object.values(alike).flatMap((group) =>
    group.flatMap(({ regions }, index) => {
      const to = group[(index + further) % group.length];
      return regions.map((was, place) => ({ was, country: to.country, region: to.regions[place] }));
    }),
  );
}

/**
 * Has every return three times more, each time on its way to another destination: as mixed as if all had been made one by one, and sooner.
 * Their files go on naming the region of the first, which no rule compares.
 */
async function copyToOthers(client, profiles) {
  for (const [round, digit] of COPIES.entries()) {
    const { rows } = await client.query(
      `SELECT EXISTS (SELECT FROM reviewed_return WHERE substr(case_ref::text, 20, 1) = '${digit}') AS done`,
    );
    if (rows[0].done) continue;
    const copied = {
      case_ref: `overlay(t.case_ref::text PLACING '${digit}' FROM 20 FOR 1)::uuid`,
      review_id: `overlay(t.review_id::text PLACING '${digit}' FROM 20 FOR 1)::uuid`,
      country: 'm.country',
      region: 'm.region',
    };
    await client.query('BEGIN');
    await client.query('CREATE TEMP TABLE move ON COMMIT DROP AS SELECT * FROM json_to_recordset($1) AS m (was text, country text, region text)', [JSON.stringify(moves(profiles, round + 1))]); // prettier-ignore
    for (const [table, names] of Object.entries(INSERT)) {
      const values = names.split(', ').map((name) => copied[name] ?? `t.${name}`);
      const place = names.includes('region') ? 'JOIN move m ON m.was = t.region' : '';
      await client.query(`INSERT INTO ${table} (${names}) SELECT ${values.join(', ')} FROM ${table} t ${place} WHERE substr(t.case_ref::text, 20, 1) = '8'`); // prettier-ignore
    }
    await client.query('COMMIT');
  }
}

/**
 * Goes on where an earlier call stopped, for so many seconds at most.
 * @param copied only a quarter is made, the others are copies of them on their way elsewhere
 * @returns how many returns there are now, and how many different signatures and verdicts came along.
 */
export async function fillOpenReturns({ url, count: all, rulebook, profiles, seconds = Infinity, copied = false }) {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  await client.query("SET synchronous_commit = off; SET session_replication_role = replica; SET work_mem = '64MB'");
  const { rows: there } = await client.query('SELECT count(*)::int AS n FROM reviewed_return');
  const first = there[0].n;
  const count = copied ? Math.ceil(all / (1 + COPIES.length)) : all;
  const random = randomOf(7 + first);
  const end = performance.now() + seconds * 1_000;
  let start = first;
  const kept = new Map();
  const outcomes = new Map();
  const signatures = new Set();
  const began = Date.now() - 7_200_000;
  const readings = new Map();
  let pending = Promise.resolve();
  for (; start < count && performance.now() < end; start += BATCH) {
    const rows = { review_input: [], risk_review: [], reviewed_return: [] };
    for (let index = start; index < Math.min(count, start + BATCH); index += 1) {
      const message = generatedReturn(idOf(began + Math.floor(index / 200)), index, random);
      const { caseRef, authority, destinationCountry: country, destinationRegion: region, recordedAt } = message;
      const today = recordedAt.slice(0, 10);
      const profile = profiles.get(country);
      const place = `${country} ${region} ${today}`;
      if (!readings.has(place)) readings.set(place, readProfile(profile, rulebook.content.destination, today, region));
      const destination = readings.get(place);
      const review = reviewCaseOf(message);
      const signature = signatureOf(review, rulebook, today);
      const key = verdictKey(signature, destination, rulebook, today);
      const judgement = { destination, rulebook, today };
      if (!kept.has(key)) {
        const verdict = withoutTrace(computeVerdict(review, judgement));
        const { review: said, ...digests } = verdict;
        kept.set(key, { ...digests, levels: said.levels, factors: said.factors });
      }
      const { rulebookDigest, outcomeDigest, traceDigest, levels, factors } = kept.get(key);
      signatures.add(signature.signature);
      outcomes.set(outcomeDigest, (outcomes.get(outcomeDigest) ?? 0) + 1);
      const { endsOn, dueOn } = endOfShared(signature, judgement);
      const reviewId = idOf(began + Math.floor(index / 200));
      const { scheme, signature: signed, signatureEnds, windowLatest, assessedFirst, assessedLast, ownNotes } = signature;
      rows.review_input.push([caseRef, 1, authority, country, region, recordedAt, canonicalCase(review), false]);
      rows.risk_review.push([reviewId, caseRef, 1, 1, recordedAt, endsOn, profile.version, rulebookDigest, outcomeDigest, traceDigest, levels.individual, levels.destination, levels.overall, `{${factors.join(',')}}`, 'received', recordedAt]); // prettier-ignore
      rows.reviewed_return.push([caseRef, authority, country, region, 1, 1, reviewId, profile.version, rulebookDigest, outcomeDigest, endsOn, dueOn, scheme, signed, signatureEnds, windowLatest, assessedFirst, assessedLast, ownNotes]); // prettier-ignore
    }
    await pending;
    const statements = Object.entries(rows).map(
      ([table, values]) =>
        `INSERT INTO ${table} (${INSERT[table]}) VALUES ${values.map((row) => `(${row.map(literal).join(',')})`).join(',')}`,
    );
    pending = client.query(statements.join(';'));
  }
  await pending;
  if (first < all && start >= count) {
    if (copied) await copyToOthers(client, profiles);
    await client.query('VACUUM ANALYZE');
  }
  const { rows: filled } = await client.query('SELECT count(*)::int AS n FROM reviewed_return');
  await client.end();
  return { returns: filled[0].n, signatures: signatures.size, verdicts: kept.size, outcomes: outcomes.size };
}
