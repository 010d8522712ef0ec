/**
 * The second part of `npm run bench:identity`: what it costs that identities are sealed. Finds people among a million by the blind index, with the plan; then
 * lists fifty cases by the name of their persons, once sealed and once as if they lay there in the clear.
 *
 * IDENTITY_PERSONS (1000000)
 */
import { randomBytes, randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import 'reflect-metadata';
import pg from 'pg';
import { DataSource } from 'typeorm';
import { DATABASE_ROLES } from '../../deploy/local/runtime/services.mjs';
import { newPassword, startPostgres } from '../../deploy/local/servers/postgres.mjs';
import { databaseUrl, provision } from '../../deploy/local/provision.mjs';

const persons = Number(process.env.IDENTITY_PERSONS ?? 1_000_000);
const dist = (path) => import(new URL(`../../dist/apps/intake/src/${path}`, import.meta.url).href);
const { findByTokens } = await dist('casework/returns/return-view.queries.js');
const { ReturnListService } = await dist('casework/returns/return-list.service.js');
const { KeyStore } = await dist('vault/key-store/key-store.service.js');
const { LocalWrapper } = await dist('vault/key-store/local-wrapper.js');
const { IdentityVault } = await dist('vault/identity-vault/identity-vault.service.js');
const persistence = (file) => import(new URL(`../../dist/libs/persistence/src/${file}`, import.meta.url).href);
const { Transactions } = await persistence('index.js');
const { SERVICE_POOL_OPTIONS } = await persistence('preparing-client.js');

const ORGANISATION = 'authority-0';
const OFFICER = { userId: 'bench', organisation: 'authority-list', roles: ['officer'] };
const WARM_UPS = 100;
const quantile = (times, q) => times.toSorted((a, b) => a - b)[Math.floor((times.length - 1) * q)].toFixed(2);

/** In turns, so that a busy moment of the machine meets all of them. Returns the medians. */
async function timed(runs, works) {
  const times = Object.fromEntries(Object.keys(works).map((label) => [label, []]));
  for (let run = -WARM_UPS; run < runs; run += 1) {
    for (const [label, work] of Object.entries(works)) {
      const began = performance.now();
      await work(Math.max(run, 0));
      if (run >= 0) times[label].push(performance.now() - began);
    }
  }
  return Object.entries(times).map(([label, each]) => {
    console.log(`  ${label}: p50 ${quantile(each, 0.5)} ms, p99 ${quantile(each, 0.99)} ms`);
    return Number(quantile(each, 0.5));
  });
}

/** Two tokens of names, a few of which are very common, a birth date and a number for each person; written as a restore would. */
async function fill(client) {
  const at = `uuid_in(md5('return' || n)::cstring)`;
  await client.query('SET session_replication_role = replica');
  await client.query(
    `INSERT INTO planned_return (return_id, case_ref, organisation, revision, state, state_as_of, state_since, registered_at, submitted_at)
     SELECT ${at}, gen_random_uuid(), 'authority-' || n % 4, 1, 'under-review', now(), now(), now(), now() FROM generate_series(1, $1::int) n`,
    [persons],
  );
  await client.query(`INSERT INTO person_identity (person_ref, return_id, sealed, changed_at) SELECT ${at}, ${at}, decode(repeat(md5(n::text), 8), 'hex'), now() FROM generate_series(1, $1::int) n`, [persons]); // prettier-ignore
  const token = {
    name: 'floor(power(random(), 3) * 400000)',
    born: '1000000000 + n',
    birth: '2000000000 + n % 25000',
    number: '3000000000 + n',
  };
  for (const [kind, value] of Object.entries(token))
    await client.query(`INSERT INTO person_token (token, return_id, person_ref, identifying) SELECT ${value}, ${at}, ${at}, $2::boolean FROM generate_series(1, $1::int) n`, [persons, kind === 'born' || kind === 'number']); // prettier-ignore
  await client.query('VACUUM ANALYZE');
}

async function search(source) {
  const runner = source.createQueryRunner();
  await runner.query(`SELECT set_config('app.organisation', $1, false), set_config('app.user_id', 'bench', false), set_config('app.roles', 'officer', false)`, [ORGANISATION]); // prettier-ignore
  await timed(500, {
    'a number, one person': (run) => findByTokens(runner.manager, [3_000_000_004 + 4 * run]),
    'a birth date, 40 persons in four authorities': (run) => findByTokens(runner.manager, [2_000_000_000 + run]),
    'an ordinary name': (run) => findByTokens(runner.manager, [200_000 + run]),
    'the most frequent name, thousands of persons': () => findByTokens(runner.manager, [0]),
  });
  await runner.release();
}

/** Of the search itself as the service runs it, functions included: the server writes down what it did. */
async function showPlan(superuser) {
  const plans = [];
  const hear = ({ message }) => plans.push(message);
  superuser.on('notice', hear);
  await superuser.query(`LOAD 'auto_explain'; SET auto_explain.log_min_duration = 0; SET auto_explain.log_analyze = on;
    SET auto_explain.log_timing = off; SET auto_explain.log_nested_statements = on; SET client_min_messages = log; SET ROLE intake_acts;
    SELECT set_config('app.organisation', '${ORGANISATION}', false), set_config('app.roles', 'officer', false)`);
  plans.length = 0;
  await findByTokens({ query: async (sql, values) => (await superuser.query(sql, values)).rows }, [0]);
  superuser.off('notice', hear);
  await superuser.query('RESET ROLE; RESET client_min_messages');
  console.log(plans.join('\n').replaceAll(/^/gm, '    '));
}

async function list(source, keys) {
  const vault = new IdentityVault(new KeyStore(keys, new LocalWrapper(randomBytes(32).toString('base64')), { now: () => new Date() }), {
    open: () => randomBytes(32),
  });
  await vault.onModuleInit();
  const runner = source.createQueryRunner();
  await runner.query(`SELECT set_config('app.organisation', $1, false), set_config('app.user_id', 'bench', false), set_config('app.roles', 'officer', false)`, ['authority-list']); // prettier-ignore
  const identity = { names: [{ given: 'Invented', family: 'Person' }], birthDate: '1999-01-02', numbers: [{ kind: 'passport', number: 'X 000 001' }], contact: { phones: ['+1 555 0100'] } }; // prettier-ignore
  const made = Array.from({ length: 50 }, () => randomUUID()).map((id) => ({ id, ...vault.createCase(randomUUID(), [id]) }));
  await vault.storeKeys(made.flatMap(({ keys }) => keys));
  for (const {
    id,
    keys: [key],
    vault: open,
  } of made) {
    await runner.query(`INSERT INTO planned_return (return_id, case_ref, organisation, revision, state, state_as_of, state_since, registered_at, submitted_at) VALUES ($1, $2, 'authority-list', 1, 'under-review', now(), now(), now(), now())`, [key.id, id]); // prettier-ignore
    await runner.query(`INSERT INTO person (person_ref, return_id, role, added_at) VALUES ($1, $2, 'principal', now())`, [id, key.id]);
    await runner.query('INSERT INTO person_identity (person_ref, return_id, sealed, changed_at) VALUES ($1, $2, $3, now())', [id, key.id, open.encrypt(`person:${id}`, identity)]); // prettier-ignore
  }
  const tokens = vault.searchTokens(identity);
  for (const { id, keys: [key] } of made) for (const { token, identifying } of tokens) await runner.query('INSERT INTO person_token (token, return_id, person_ref, identifying) VALUES ($1, $2, $3, $4)', [token, key.id, id, identifying]); // prettier-ignore
  await runner.release();
  const plain = JSON.stringify(identity);
  const inTheClear = {
    queryTokens: (text) => vault.queryTokens(text),
    openPersons: () => Promise.resolve({ hasKeyOf: () => true, decrypt: () => JSON.parse(plain) }),
  };
  // The one list for which names are opened: whoever was looked for by name. As a request gets it, on record and committed.
  const searched = (names) => {
    const lists = new ReturnListService(new Transactions(source), names, { now: () => new Date() });
    return async (query) => {
      const { items } = await lists.list(OFFICER, { limit: 50, ...query }, query && 'safeguard-review');
      if (items.length !== 50) throw new Error(`${String(items.length)} cases instead of fifty`);
    };
  };
  const [clear, sealed] = await timed(1_000, {
    'fifty cases found by name, names in the clear': () => searched(inTheClear)({ q: 'Invented Person' }),
    'fifty cases found by name, names sealed': () => searched(vault)({ q: 'Invented Person' }),
    'fifty cases of a list, which shows no names': () => searched(vault)(),
  });
  console.log(`  sealed / clear: ${(sealed / clear).toFixed(2)}`);
}

const folder = mkdtempSync(join(tmpdir(), 'safeguard-identity-'));
const database = await startPostgres({ dataDir: join(folder, 'postgres'), password: newPassword(), taken: new Set() });
try {
  const passwords = Object.fromEntries(DATABASE_ROLES.map((role) => [role, newPassword()]));
  const personKeyFile = join(folder, 'person.key');
  writeFileSync(personKeyFile, randomBytes(32).toString('base64'), { mode: 0o600 });
  await provision({ DATABASE_URL: database.url, DATABASE_PASSWORDS: JSON.stringify(passwords), INTAKE_PERSON_KEY_FILE: personKeyFile });
  const superuser = new pg.Client({ connectionString: databaseUrl(database.url, 'safeguard_intake') });
  superuser.on('error', () => undefined); // what went wrong is said by whoever it happened to
  await superuser.connect();
  await fill(superuser);
  console.log(`${String(persons)} persons`);
  const sourceOf = (name, role) =>
    new DataSource({
      type: 'postgres',
      url: databaseUrl(database.url, name, role, passwords[role]),
      extra: SERVICE_POOL_OPTIONS,
    }).initialize();
  const [intake, keys] = await Promise.all([
    sourceOf('safeguard_intake', 'intake_acts'),
    sourceOf('safeguard_intake_keys', 'intake_keys_app'),
  ]);
  await search(intake);
  await showPlan(superuser);
  await list(intake, keys);
  await Promise.all([intake.destroy(), keys.destroy(), superuser.end()]);
} finally {
  await database.stop();
  rmSync(folder, { recursive: true, force: true });
}
