/**
 * `npm run bench:routes`: times every read operation of docs/openapi.json and the main writes, through the gateway, one call at a time.
 *
 * The usual installation holds the demonstration, one record of each kind that it lacks, copies of one open case, and long cases with many revisions, evidence records and
 * payments. All of these then grow tenfold, and the same calls are timed again. Operations without a successful call are listed.
 *
 * ROUTES_CASES (1000), ROUTES_LENGTH (30), ROUTES_READS (20), ROUTES_WRITES (5)
 */
import { execFileSync } from 'node:child_process';
import { PublicApi } from '../../apps/demonstration/src/public-api.client.js';
import { withFreshSystem } from './fresh-system.mjs';
import { createExtraRecords } from './routes/extra-records.js';
import { lengthen, openLongCases, retractApproval } from './routes/long-cases.js';
import { readsOf, timeReads, timeWrites } from './routes/measure.js';
import { BASELINE_FILE, namelessCase } from './routes/new-cases.js';
import { printRanking } from './routes/ranking.js';
import { isEmpty } from './routes/reads.js';
import { timeSignIn } from './routes/sign-in.js';
import type { Timings } from './routes/timed-api.js';
import { storeCopies } from './stored-cases.mjs';

const size = (name: string, usual: number): number => Number(process.env[`ROUTES_${name}`] ?? usual);
const [CASES, LENGTH, READS, WRITES] = [size('CASES', 1_000), size('LENGTH', 30), size('READS', 20), size('WRITES', 5)];

const holds = await withFreshSystem({}, async (system) => {
  const { address, issuer } = system;
  const api = (): PublicApi => new PublicApi(address, issuer);
  execFileSync(process.execPath, ['dist/apps/demonstration/src/load.command.js', address, issuer, BASELINE_FILE], { stdio: 'inherit' });
  const original = await namelessCase(api());
  const long = await openLongCases(api());
  const extraPaths = await createExtraRecords(system, long);
  // The gateway's audit log begins with a sign-in.
  await timeSignIn(address, new Map());

  let length = 0;
  const growAndWrite = async (factor: number, timings: Timings): Promise<string[]> => {
    // The timed writes add the remaining cases and records.
    await storeCopies(system, original, factor * CASES - 3 * WRITES);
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
  await growAndWrite(10, large);
  await timeReads(system, reads, READS, large);

  console.log(['Not called:', ...[...missed].map(([name, reason]) => `  ${name}: ${reason}`)].join('\n'));
  console.log(['Timed with an empty list:', ...reads.filter(isEmpty).map(({ name }) => `  ${name}`)].join('\n'));
  return printRanking(usual, large);
});
process.exitCode = holds ? 0 : 1;
