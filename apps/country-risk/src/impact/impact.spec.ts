import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { randomUUID } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { messageOf, ReturnSubmitted } from '@safeguard/contracts';
import type { Facts } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, loadConfig } from '@safeguard/platform';
import {
  AdjustableClock,
  baselineEvidence,
  baselineFacts,
  baselineWindow,
  testAuditKeyFile,
  testDatabase,
  testIssuer,
  testVhost,
  until,
} from '@safeguard/testing';
import type { TestDatabase, TestIssuer, TestVhost } from '@safeguard/testing';
import pg from 'pg';
import request from 'supertest';
import { serviceWithoutTimers } from '../../../../libs/messaging/test/drain.js';
import { CountryRiskConfig } from '../country-risk.config.js';
import { countryRiskOptions } from '../country-risk.service-options.js';
import { ProfileService } from '../country/profile.service.js';
import { SCHEMA } from '../database/index.js';
import { ReviewService } from '../review/review.service.js';
import { compileRulebook } from '../rulebook/compile-rulebook.js';
import { describeDifference, diffRulebooks } from '../rulebook/diff-rulebooks.js';
import { loadRulebook, shippedRulebook } from '../rulebook/load-rulebook.js';
import { RulebookService } from '../rulebook/rulebook.service.js';
import { changeRule } from './change-rule.js';
import { describeImpact } from './describe-impact.js';
import { ImpactService } from './impact.service.js';
import { withDatabase } from './stored-rulebooks.loader.js';

const TODAY = '2026-11-20';
const folders: string[] = [];
/** Copies the shipped rulebook, with text replaced in one file. */
function changed(file: string, ...replaced: readonly (readonly [string | RegExp, string])[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'rulebook-'));
  folders.push(folder);
  cpSync(shippedRulebook(), folder, { recursive: true });
  const before = readFileSync(join(folder, file), 'utf8');
  const after = replaced.reduce((text, [from, to]) => text.replace(from, to), before);
  expect(after).not.toBe(before);
  writeFileSync(join(folder, file), after);
  return folder;
}
afterAll(() => {
  for (const folder of folders) rmSync(folder, { recursive: true });
});
const shipped = loadRulebook();
const P2 = 'core/p2-due-process.yaml';
/** Makes legal aid (SG-22) also require case-conference minutes (EV-31). */
const stricterLegalAid = (): string => changed(P2, [/(code: SG-22[\s\S]*?)ev\('EV-11'\)/, "$1ev('EV-11') && ev('EV-31')"]);

describe('diff', () => {
  test('reports no difference for the same rulebook', () => {
    expect(diffRulebooks(shipped, loadRulebook(shippedRulebook()))).toMatchObject({ rules: [], tables: [] });
  });

  test('ignores the order of keys, which differs in storage', () => {
    expect(diffRulebooks(compileRulebook(JSON.parse(shipped.canonical)), shipped)).toMatchObject({ rules: [], tables: [] });
  });

  test('names a changed condition, its evidence, an effect and a table entry, with the old and new values', () => {
    const one = diffRulebooks(shipped, loadRulebook(stricterLegalAid()));
    expect(one.rules).toHaveLength(1);
    expect(one.rules[0]).toMatchObject({ code: 'SG-22', kind: 'safeguard', change: 'changed' });
    expect(one.rules[0]?.parts.map(({ part }) => part)).toEqual(['met', 'evidence']);
    expect(one.rules[0]?.parts[1]).toEqual({ part: 'evidence', from: 'EV-11', to: 'EV-11, EV-31' });
    const text = describeDifference(one);
    expect(text).toContain('0 rules added, 0 removed, 1 changed');
    expect(text).toContain('evidence asked for\n    was: EV-11\n    is:  EV-11, EV-31');
    const other = diffRulebooks(shipped, loadRulebook(changed('core/reading.yaml', ['EV-17: 30', 'EV-17: 14'])));
    expect(other).toMatchObject({ rules: [], tables: [{ part: 'reading.evidence.validDays.EV-17', from: '30', to: '14' }] });
  });

  test("reports a State's rules as added or removed by their codes", () => {
    const without = loadRulebook(changed('overlays/IT/overlay.yaml', [/ {2}- code: SG-IT-02[\s\S]*?(?=bibliography)/, '']));
    expect(diffRulebooks(without, shipped).rules).toMatchObject([{ code: 'SG-IT-02', change: 'added' }]);
    expect(diffRulebooks(shipped, without).rules).toMatchObject([{ code: 'SG-IT-02', change: 'removed' }]);
  });
});

describe('impact', () => {
  let database: TestDatabase;
  let vhost: TestVhost;
  let issuer: TestIssuer;
  let app: NestFastifyApplication;
  let db: pg.Client;
  let impact: ImpactService;
  const refs: string[] = [];

  beforeAll(async () => {
    [database, vhost, issuer] = await Promise.all([testDatabase('country-risk', SCHEMA), testVhost(), testIssuer()]);
    const clock = new AdjustableClock(`${TODAY}T09:00:00Z`);
    const config = loadConfig(CountryRiskConfig, {
      DATABASE_URL: database.url('country_risk_app'),
      AMQP_URL: vhost.url,
      OIDC_ISSUERS: JSON.stringify(issuer.issuers),
      AUDIT_KEY_FILE: testAuditKeyFile(),
      COUNTRY_RISK_DEMONSTRATION: 'true',
      COUNTRY_RISK_SNAPSHOT: 'false',
    });
    app = await serviceWithoutTimers(countryRiskOptions(config), [[Clock, clock]]);
    db = new pg.Client({ connectionString: database.superUrl });
    await db.connect();
    await app.get(RulebookService).adoptShipped();
    await until(async () => ((await db.query('SELECT FROM outbox LIMIT 1')).rowCount === 0 ? true : undefined));
    impact = new ImpactService(app.get(Transactions), app.get(RulebookService), app.get(ProfileService), clock);
    const derived: Facts = { ageBand: '21-29', isChild: 'no', dependentChildren: 'no', recruitedInReturnRegion: 'no', timeToDecide: 'yes' };
    // Sixty returns, some with evidence of legal advice and some without.
    const messages = Array.from({ length: 60 }, (_, index) =>
      messageOf(ReturnSubmitted, {
        ...{ caseRef: randomUUID(), revision: 1, recordedAt: `${TODAY}T09:00:00.000Z`, authority: 'authority-north' },
        ...{ destinationCountry: 'GE', destinationRegion: 'GE-TB', travelWindow: baselineWindow(TODAY), persons: [] },
        facts: baselineFacts(derived),
        evidence: baselineEvidence(TODAY, index % 3 === 0 ? ['EV-11'] : []),
        ...{ addedServices: [], excludedPlaces: [] },
      }),
    );
    await app.get(Transactions).run(SYSTEM, (tx) => app.get(ReviewService).reviewReceived(tx, messages));
    refs.push(...messages.map(({ caseRef }) => caseRef).sort());
  });
  afterAll(async () => {
    await app.close();
    await db.end();
    await Promise.all([issuer.close(), vhost.remove(), database.drop()]);
  });

  const written = async (): Promise<unknown> =>
    (
      await db.query(
        `SELECT (SELECT count(*) FROM risk_review) AS reviews, (SELECT count(*) FROM rulebook) AS rulebooks, (SELECT count(*) FROM audit_entry) AS acts,
           (SELECT digest FROM rulebook_in_force) AS in_force, (SELECT max(xmin::text::bigint) FROM reviewed_return) AS touched`,
      )
    ).rows[0];

  test('for a stricter rulebook, lists gained safeguards page by page, evaluates equivalent cases once and writes nothing', async () => {
    const before = await written();
    const found = await impact.of(loadRulebook(stricterLegalAid()), { after: null, limit: 15 });
    // The twenty returns without legal advice already had SG-22 open, for the same reason.
    expect(found).toMatchObject({ open: 60, affected: 40, levels: {}, safeguards: [{ code: 'SG-22', gained: 40, lost: 0, changed: 0 }] });
    expect(found.judged).toBe(2);
    expect(found.returns).toHaveLength(15);
    const second = await impact.of(loadRulebook(stricterLegalAid()), { after: found.next, limit: 100 });
    expect(second.returns).toHaveLength(25);
    expect(second.next).toBeNull();
    const named = [...found.returns, ...second.returns].map(({ caseRef }) => caseRef);
    expect(named).toEqual([...new Set(named)].sort());
    expect(refs).toEqual(expect.arrayContaining(named));
    expect(describeImpact(found)).toContain('60 open returns, 40 of them with a different result');
    expect(describeImpact(found)).toContain(`more: --after ${String(found.next)}`);
    expect(await written()).toEqual(before);
  });

  test('for a milder rulebook, lists lost safeguards and counts a different effect as a change', async () => {
    const milder = loadRulebook(changed(P2, [/(code: SG-22[\s\S]*?)&& ev\('EV-11'\)/, '$1']));
    // Legal aid still depends on its evidence record, so no return loses the safeguard. Under a narrower `applies` condition, twenty
    // returns lose it.
    expect((await impact.of(milder, { after: null, limit: 0 })).safeguards).toEqual([]);
    const other = loadRulebook(changed(P2, [/(code: SG-22[\s\S]*?)applies: true/, '$1applies: maybe(f.detained)']));
    expect(await impact.of(other, { after: null, limit: 0 })).toMatchObject({
      affected: 20,
      safeguards: [{ code: 'SG-22', lost: 20 }],
      returns: [],
    });
    // The forty returns with legal advice had SG-22 satisfied. It no longer applies, which changes their result too and so suspends an
    // approval.
    const named = await impact.of(other, { after: null, limit: 100 });
    expect([named.changedResults, named.returns.length]).toEqual([60, 60]);
    const advised = compileRulebook(changeRule(shipped.content, { code: 'SG-22', effect: 'advisory' })!);
    expect(await impact.of(advised, { after: null, limit: 0 })).toMatchObject({
      affected: 20,
      safeguards: [{ code: 'SG-22', changed: 20 }],
    });
  });

  test('an analyst tries a changed rule over HTTP, and the error names an invalid condition', async () => {
    const ask = async (user: DemoUserName, body: object) =>
      request(app.getHttpServer())
        .post('/api/rulebook/impact')
        .set('authorization', `Bearer ${await issuer.token(user)}`)
        .send(body);
    const { body } = await ask('ana.analyst', { code: 'SG-22', effect: 'advisory' });
    expect(body).toMatchObject({ open: 60, affected: 20, safeguards: [{ code: 'SG-22', changed: 20 }], next: null });
    expect(JSON.stringify(body)).not.toContain(refs[0]);
    const { rows } = await db.query(`SELECT subject, roles, detail FROM audit_entry WHERE action = 'rulebook.impact'`);
    expect(rows).toMatchObject([{ subject: 'SG-22', roles: ['analyst'], detail: { effect: 'advisory', rulebookDigest: shipped.digest } }]);
    const wrong = await ask('ana.analyst', { code: 'SG-22', met: 'ev(' });
    expect(wrong).toMatchObject({ status: 422, body: { errors: [{ pointer: '#/met', rule: 'rulebook' }] } });
    // Each further pair doubles the work, so twenty pairs would block the service indefinitely.
    const pairs = ['1', '2', '3', '4', '5'].map((last) => `(svc('SV-0${last}') || svc('SV-1${last}'))`);
    expect((await ask('ana.analyst', { code: 'SG-22', met: pairs.slice(1).join(' && ') })).status).toBe(200);
    const endless = await ask('ana.analyst', { code: 'SG-22', met: pairs.join(' && ') });
    expect(endless).toMatchObject({ status: 422, body: { errors: [{ pointer: '#/met', rule: 'rulebook' }] } });
    expect((await ask('ana.analyst', { code: 'SG-99', met: 'true' })).status).toBe(404);
    expect((await ask('mona.monitor', { code: 'SG-22', effect: 'advisory' })).status).toBe(403);
  });

  test('rejects a case reference as a cursor, because two batches that differ by one case would reveal its facts', async () => {
    const change = { code: 'SG-22', effect: 'advisory' } as const;
    await expect(impact.ofChange(SYSTEM, change, refs[58]!)).rejects.toMatchObject({ slug: 'bad-cursor' });
    const first = await impact.ofChange(SYSTEM, change, null, 40);
    expect(refs).not.toContain(first.next);
    const rest = await impact.ofChange(SYSTEM, change, first.next, 40);
    expect([first.open, rest.open, rest.next]).toEqual([40, 20, null]);
    expect([20, 25]).toContain(first.affected + rest.affected); // Each count is rounded up.
  });

  test('rounds every count up to fives, so two batches that differ by one case look the same', async () => {
    const change = { code: 'SG-14', applies: 'true' } as const;
    const [one, two] = [await impact.ofChange(SYSTEM, change, null, 3), await impact.ofChange(SYSTEM, change, null, 4)];
    expect([one.open, two.open, one.affected, two.affected]).toEqual([5, 5, 5, 5]);
    expect(one.safeguards.flatMap(({ gained, lost, changed }) => [gained, lost, changed]).filter((count) => count % 5 !== 0)).toEqual([]);
  });

  test('a grave factor that applies to every return raises all levels, and a minor one raises none', async () => {
    const change = { code: 'RF-01', condition: "is(f.isChild, ['no'])" };
    expect((await impact.ofChange(SYSTEM, change, null)).levels).toEqual({ 'standard → high': 60 });
    expect((await impact.ofChange(SYSTEM, { ...change, weight: 'minor' }, null)).levels).toEqual({});
  });

  test.each([
    ['SG-04', 'absolute-bar'],
    ['SG-04', 'advisory'],
    ['SG-10', 'absolute-bar'],
  ] as const)('%s can be tried as %s, although its waiver does not fit that effect', async (code, effect) => {
    expect(await impact.ofChange(SYSTEM, { code, effect, applies: 'true' }, null)).toMatchObject({ safeguards: [{ code, gained: 60 }] });
  });

  test.each([
    ['SG-22', 'condition'],
    ['RF-01', 'applies'],
  ])('rejects a change of %s with the inapplicable part "%s", instead of reporting no effect', async (code, part) => {
    await expect(impact.ofChange(SYSTEM, { code, [part]: 'true' }, null)).rejects.toMatchObject({ slug: 'invalid-fields' });
  });

  test('previewing the rulebook in force shows no changes', async () => {
    const found = await impact.of(shipped, { after: null, limit: 10 });
    expect(found).toMatchObject({ open: 60, affected: 0, safeguards: [] });
    expect(describeImpact(found)).toContain('is in force: nothing would change');
  });

  test('the command computes the same impact from the database, and loads a stored rulebook by its digest', async () => {
    const before = process.env['DATABASE_URL'];
    process.env['DATABASE_URL'] = database.url('country_risk_app');
    try {
      await withDatabase(async (of) => {
        expect((await of.rulebooks.read(shipped.digest)).digest).toBe(shipped.digest);
        await expect(of.rulebooks.read('0'.repeat(64))).rejects.toMatchObject({ slug: 'not-found' });
        expect((await of.impact.of(loadRulebook(stricterLegalAid()), { after: null, limit: 1 })).open).toBe(60);
      });
    } finally {
      if (before === undefined) delete process.env['DATABASE_URL'];
      else process.env['DATABASE_URL'] = before;
    }
  });

  test('returns are read by their key, a page at a time', async () => {
    await db.query('BEGIN');
    await db.query(
      `WITH made AS (SELECT gen_random_uuid() AS case_ref FROM generate_series(1, 20000)),
         inputs AS (INSERT INTO review_input (case_ref, revision, authority, recorded_at, input, stale)
           SELECT case_ref, 1, 'authority-north', now(), repeat('x', 500), false FROM made)
       INSERT INTO reviewed_return (case_ref, authority, revision, review_version, review_id, profile_version, rulebook_digest, outcome_digest, ends_on, due_on)
       SELECT case_ref, 'authority-north', 1, 1, gen_random_uuid(), 1, 'x', 'x', now(), now() FROM made`,
    );
    await db.query('ANALYZE reviewed_return, review_input');
    const { rows } = await db.query(
      `EXPLAIN SELECT r.case_ref, i.input FROM reviewed_return r JOIN review_input i ON i.case_ref = r.case_ref AND i.revision = r.revision
       WHERE r.is_open AND r.review_id IS NOT NULL AND r.case_ref > '${refs[0] ?? ''}' ORDER BY r.case_ref LIMIT 1000`,
    );
    await db.query('ROLLBACK');
    const plan = rows.map((row: Record<string, string>) => row['QUERY PLAN']).join('\n');
    expect(plan).toContain('Index Scan using reviewed_return_pkey');
    expect(plan).not.toContain('Sort');
  });
});
