/**
 * `npm run bench:routes`: times every read operation of docs/openapi.json and the main writes, through the gateway and its mailed links.
 *
 * The usual installation holds the demonstration and one record of each kind that it lacks. It also holds copies of cases at five stages,
 * the office's other records, and long cases with many revisions, evidence records and payments. These then grow tenfold, and the same
 * calls are timed again. Operations without a successful call are listed.
 *
 * ROUTES_CASES (1000), ROUTES_LENGTH (30), ROUTES_READS (20), ROUTES_WRITES (5)
 */
import { execFileSync } from 'node:child_process';
import { withFreshSystem } from './fresh-system.mjs';
import { createOriginals, storeCases } from './routes/case-load.js';
import { createExtraRecords, IMPORTED_ROWS } from './routes/extra-records.js';
import { addListEntries, syncRegister } from './routes/growing-lists.js';
import { lengthen, openLongCases, retractApproval } from './routes/long-cases.js';
import { CASES_PER_ROUND, readsOf, timeReads, timeWrites } from './routes/measure.js';
import { BASELINE_FILE } from './routes/new-cases.js';
import { printRanking } from './routes/ranking.js';
import { isEmpty } from './routes/reads.js';
import { timeSignIn } from './routes/sign-in.js';
import { TimedApi } from './routes/timed-api.js';
import type { Timings } from './routes/timed-api.js';

const size = (name: string, usual: number): number => Number(process.env[`ROUTES_${name}`] ?? usual);
const [CASES, LENGTH, READS, WRITES] = [size('CASES', 1_000), size('LENGTH', 30), size('READS', 20), size('WRITES', 5)];
const CASES_PER_LIST_ENTRY = 200;

// The system inherits these settings.
process.env['ISSUER_STAFF'] = JSON.stringify({ 'authority-north': ['officer', 'senior-officer', 'analyst'] });
process.env['ISSUER_ATTEMPTS_PER_MINUTE'] = '1000';
process.env['COUNTRY_RISK_AUTHORITY_STATES'] = JSON.stringify({ 'authority-south': 'IT' });

const holds = await withFreshSystem({}, async (system) => {
  const { address, issuer } = system;
  const api = (): TimedApi => new TimedApi(system, new Map());
  execFileSync(process.execPath, ['dist/apps/demonstration/src/load.command.js', address, issuer, BASELINE_FILE], { stdio: 'inherit' });
  const originals = await createOriginals(system);
  const long = await openLongCases(api());
  const extraPaths = await createExtraRecords(system, long);
  // The gateway's audit log begins with a sign-in.
  await timeSignIn(address, new Map());

  let length = 0;
  let listEntries = 0;
  const growAndWrite = async (factor: number, timings: Timings): Promise<string[]> => {
    // The timed writes add the remaining cases and records.
    for (; listEntries < (factor * CASES) / CASES_PER_LIST_ENTRY - WRITES; listEntries += 1) await addListEntries(api(), system);
    listEntries += WRITES;
    await storeCases(system, originals, factor * CASES - CASES_PER_ROUND * WRITES);
    const growing = api();
    for (; length < factor * LENGTH - 2 * WRITES; length += 2) await lengthen(growing, long);
    length += 2 * WRITES;
    // Autovacuum does this within a minute.
    for (const pool of Object.values(system.pools)) await pool.query('ANALYZE');
    return timeWrites(system, long, WRITES, timings);
  };

  const [usual, large]: [Timings, Timings] = [new Map(), new Map()];
  const others = await growAndWrite(1, usual);
  const { reads, missed } = await readsOf(system, [long.revised, long.paid, ...others], extraPaths);
  await timeReads(system, reads, READS, usual);
  await retractApproval(api(), long);
  await syncRegister(api(), 9 * IMPORTED_ROWS);
  await growAndWrite(10, large);
  // Only the fastest of these calls counts, which takes fewer rounds than a percentile.
  await timeReads(system, reads, Math.ceil(READS / 4), large);

  console.log(['Not called:', ...[...missed].map(([name, reason]) => `  ${name}: ${reason}`)].join('\n'));
  console.log(['Timed with an empty list:', ...reads.filter(isEmpty).map(({ name }) => `  ${name}`)].join('\n'));
  return printRanking(usual, large);
});
process.exitCode = holds ? 0 : 1;
