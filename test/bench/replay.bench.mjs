/**
 * `npm run bench:replay`: a hundred thousand stored reviews, generated, made again by the operator's command in three processes with other time
 * zones and locales. Prints the rate and the largest memory of each; every one must come out to the same bytes.
 *
 * REPLAY_REVIEWS (100000)
 */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import pg from 'pg';
import { DATABASE_ROLES, DATABASES } from '../../deploy/local/runtime/services.mjs';
import { newPassword, startPostgres } from '../../deploy/local/servers/postgres.mjs';
import { databaseUrl, provision } from '../../deploy/local/provision.mjs';
import { DESTINATIONS } from './generated-returns.mjs';
import { fillOpenReturns } from './open-returns.mjs';
import { residentMb } from './memory.mjs';

const REPOSITORY = fileURLToPath(new URL('../../', import.meta.url));
const count = Number(process.env.REPLAY_REVIEWS ?? 100_000);
await import('reflect-metadata');
const dist = (path) => import(new URL(`../../dist/${path}`, import.meta.url).href);
const { loadRulebook } = await dist('apps/country-risk/src/rulebook/load-rulebook.js');

const PLACES = [
  { TZ: 'UTC', LC_ALL: 'C' },
  { TZ: 'Pacific/Kiritimati', LC_ALL: 'tr_TR.UTF-8' },
  { TZ: 'America/Los_Angeles', LC_ALL: 'ar_EG.UTF-8' },
];

/** Profiles of version 1 with nothing in them, and the rulebook: what the generated reviews were made by. */
async function prepare(url, rulebook) {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  const profiles = new Map(DESTINATIONS.map(({ country }) => [country, { country, version: 1, indicators: [], flags: [], notes: [] }]));
  await client.query('INSERT INTO rulebook (digest, content, stored_at) VALUES ($1, $2, now())', [rulebook.digest, rulebook.canonical]);
  for (const [country, profile] of profiles) {
    await client.query('INSERT INTO country_profile (country, version, changed_at) VALUES ($1, 1, now())', [country]);
    await client.query(`INSERT INTO profile_version (country, version, snapshot, cause, changed_at, changed_by) VALUES ($1, 1, $2, 'generated', now(), 'bench')`, [country, JSON.stringify(profile)]); // prettier-ignore
  }
  await client.end();
  return profiles;
}

function replay(url, env) {
  return new Promise((resolve) => {
    const command = spawn(process.execPath, ['dist/apps/country-risk/src/maintenance/re-review/replay.command.js', 'replay', '--all'], {
      cwd: REPOSITORY,
      env: { ...process.env, ...env, DATABASE_URL: url },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    let out = '';
    let peakMb = 0;
    const timer = setInterval(() => {
      peakMb = Math.max(peakMb, residentMb(command.pid) || 0); // it is meant to end
    }, 100);
    command.stdout.on('data', (chunk) => (out += chunk));
    command.on('exit', (code) => {
      clearInterval(timer);
      resolve({ code, out: out.trim().split('\n').at(-1), peakMb });
    });
  });
}

const folder = mkdtempSync(join(tmpdir(), 'safeguard-replay-'));
const database = await startPostgres({ dataDir: join(folder, 'postgres'), password: newPassword(), taken: new Set() });
try {
  const passwords = Object.fromEntries(DATABASE_ROLES.map((role) => [role, newPassword()]));
  const personKeyFile = join(folder, 'person.key');
  writeFileSync(personKeyFile, randomBytes(32).toString('base64'), { mode: 0o600 });
  await provision({ DATABASE_URL: database.url, DATABASE_PASSWORDS: JSON.stringify(passwords), INTAKE_PERSON_KEY_FILE: personKeyFile });
  const { database: name } = DATABASES.find((one) => one.service === 'country-risk');
  const rulebook = loadRulebook();
  const profiles = await prepare(databaseUrl(database.url, name), rulebook);
  const spread = await fillOpenReturns({ url: databaseUrl(database.url, name), count, rulebook, profiles });
  console.log(`${String(count)} stored reviews, ${JSON.stringify(spread)} different`);
  for (const env of PLACES) {
    const { code, out, peakMb } = await replay(databaseUrl(database.url, name, 'country_risk_app', passwords.country_risk_app), env);
    console.log(`  ${env.TZ}, ${env.LC_ALL}: ${out}; exit ${String(code)}, ${peakMb.toFixed(0)} MB`);
    if (code !== 0) process.exitCode = 1;
  }
} finally {
  await database.stop();
  rmSync(folder, { recursive: true, force: true });
}
