/**
 * `npm run bench:referrals`: the first page of the referral queue at 100,000 referrals against 10,000. Both databases are loaded in SQL
 * and asked in turns, through the service's own code and row-level security. HTTP is left out, because it would hide a difference.
 *
 * REFERRALS (100000), REFERRALS_ROUNDS (300)
 */
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import 'reflect-metadata';
import pg from 'pg';
import { DataSource } from 'typeorm';
import { databaseUrl, provision } from '../../deploy/local/provision.mjs';
import { DATABASE_ROLES } from '../../deploy/local/runtime/services.mjs';
import { newPassword, startPostgres } from '../../deploy/local/servers/postgres.mjs';

const large = Number(process.env.REFERRALS ?? 100_000);
const small = large / 10;
const rounds = Number(process.env.REFERRALS_ROUNDS ?? 300);
const [TARGET, PAGE, WARM_UP] = [1.5, 50, 20];

const dist = (path) => import(new URL(`../../dist/${path}`, import.meta.url).href);
const { ReferralReader } = await dist('apps/intake/src/referral/queue/referral-reading.service.js');
const { SERVICE_POOL_OPTIONS, Transactions } = await dist('libs/persistence/src/index.js');

const IDENTIFIER = { userId: 'bench|identifier', organisation: 'keeper', roles: ['identifier'] };
const PAGES = {
  'identifier, all open files': [IDENTIFIER, {}],
  'identifier, one state': [IDENTIFIER, { state: 'reasonable-grounds' }],
  monitor: [{ userId: 'bench|monitor', organisation: 'rapporteur', roles: ['monitor'] }, {}],
  'counsellor with 60 clients': [{ userId: 'bench|counsellor-0', organisation: 'legal-aid', roles: ['counsellor'] }, {}],
};

/** A fifth is in each of five states, and every referral has a counsellor. */
const fill = (from, to) => `
  INSERT INTO referral_mechanism VALUES ('bench', '{}') ON CONFLICT DO NOTHING;
  CREATE TEMPORARY TABLE made AS SELECT n, gen_random_uuid() AS id FROM generate_series(${String(from)}, ${String(to - 1)}) n;
  INSERT INTO referral (referral_id, organisation, mechanism, mechanism_digest, referred_by, referrer_organisation, referrer_kind,
                        referred_at, state, due_for, due_at, closed_at)
  SELECT id, 'keeper', 'gb', 'bench', 'bench|referrer-' || n % 500, 'ngo', 'ngo', now() - random() * interval '700 days',
         (ARRAY['referred', 'reasonable-grounds', 'confirmed', 'refused', 'closed'])[1 + n % 5], (ARRAY['initial', 'final'])[1 + n % 5],
         CASE WHEN n % 5 < 2 THEN date_trunc('second', now() + (random() - 0.5) * interval '200 days') END, CASE WHEN n % 5 = 4 THEN now() END
    FROM made;
  INSERT INTO referral_access SELECT id, 'bench|counsellor-' || n / 75, 'counsellor', 'bench|identifier', now() FROM made;
  ANALYZE referral, referral_access`;

async function asSuperuser(url, name, sql) {
  const client = new pg.Client({ connectionString: databaseUrl(url, name) });
  await client.connect();
  await client.query(sql).finally(() => client.end());
}

/** The median time of each reader, in milliseconds. */
async function medians(readers, caller, query) {
  const times = readers.map(() => []);
  for (let round = 0; round < WARM_UP + rounds; round += 1) {
    for (const [index, reader] of readers.entries()) {
      const start = performance.now();
      const { items } = await reader.queue(caller, { ...query, limit: PAGE });
      if (round >= WARM_UP) times[index].push(performance.now() - start);
      if (items.length !== PAGE) throw new Error(`the page has ${String(items.length)} referrals; set REFERRALS to 2500 or more`);
    }
  }
  return times.map((each) => each.sort((a, b) => a - b)[Math.floor(each.length / 2)]);
}

const folder = mkdtempSync(join(tmpdir(), 'safeguard-referrals-'));
const database = await startPostgres({ dataDir: join(folder, 'postgres'), password: newPassword(), taken: new Set() });
try {
  const passwords = Object.fromEntries(DATABASE_ROLES.map((role) => [role, newPassword()]));
  const personKeyFile = join(folder, 'person.key');
  writeFileSync(personKeyFile, randomBytes(32).toString('base64'), { mode: 0o600 });
  await provision({ DATABASE_URL: database.url, DATABASE_PASSWORDS: JSON.stringify(passwords), INTAKE_PERSON_KEY_FILE: personKeyFile });
  await asSuperuser(database.url, 'safeguard_intake', fill(0, small));
  await asSuperuser(database.url, 'postgres', 'CREATE DATABASE larger TEMPLATE safeguard_intake OWNER intake_owner');
  await asSuperuser(database.url, 'larger', fill(small, large));

  const sources = await Promise.all(
    ['safeguard_intake', 'larger'].map((name) => {
      const url = databaseUrl(database.url, name, 'intake_acts', passwords.intake_acts);
      return new DataSource({ type: 'postgres', url, extra: SERVICE_POOL_OPTIONS }).initialize();
    }),
  );
  // A page without names needs only the database and the clock.
  const readers = sources.map((source) => new ReferralReader(new Transactions(source), null, null, null, null, { now: () => new Date() }));
  console.log(`first page of ${String(PAGE)}, median of ${String(rounds)}, at ${String(small)} and at ${String(large)} referrals`);
  let worst = 0;
  for (const [name, [caller, query]] of Object.entries(PAGES)) {
    const [few, many] = await medians(readers, caller, query);
    worst = Math.max(worst, many / few);
    console.log(`  ${name}: ${few.toFixed(2)} ms, ${many.toFixed(2)} ms; ratio ${(many / few).toFixed(2)}`);
  }
  console.log(`highest ratio: ${worst.toFixed(2)}; target ${String(TARGET)}`);
  if (worst > TARGET) process.exitCode = 1;
  await Promise.all(sources.map((source) => source.destroy()));
} finally {
  await database.stop();
  rmSync(folder, { recursive: true, force: true });
}
