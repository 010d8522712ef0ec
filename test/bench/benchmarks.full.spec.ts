import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';

const PATIENCE_MS = 7_200_000;
/**
 * Lists each benchmark with tiny sizes, at which its figures are meaningless, and a pattern for the end of its output. The import benchmark
 * has no time limit and processes all 91,043 rows.
 */
const BENCHMARKS: [name: string, sizes: NodeJS.ProcessEnv, end: RegExp][] = [
  ['review', { REVIEW_CASES: '100', REVIEW_ROUNDS: '1' }, /under 100 µs a review$/],
  ['re-review', { REREVIEW_RETURNS: '1000', REREVIEW_PER_SECOND: '2' }, /of every destination: [^]*CPU, s: .*$/],
  ['suspensions', { SUSPENSIONS_CASES: '5' }, /the last after \d.*\n.*CPU, s: .*$/],
  ['alerts', { ALERTS_PER_SECOND: '5', ALERTS_SECONDS: '1', ALERTS_STREAMS: '10', ALERTS_OPEN: '20' }, /20 open streams: \d+ MB$/],
  ['import', {}, /\nholds$/],
  ['audit', { AUDIT_LEAVES: '1000', AUDIT_SECONDS: '1', AUDIT_TURNS: '1', AUDIT_CASES: '5' }, /the lightest act: the log costs .*$/],
  ['saga', { SAGA_WARM_UP: '5', SAGA_CASES: '20', SAGA_SECONDS: '1' }, /ready at 100\/s: \d.*$/],
  ['identity', { IDENTITY_PERSONS: '1000' }, /sealed \/ clear: [\d.]+$/],
  ['matching', { MATCHING_PARTNERS: '100', MATCHING_CASES: '20' }, /Execution Time: .*$/],
  ['referrals', { REFERRALS: '2500', REFERRALS_ROUNDS: '5' }, /highest ratio: [\d.]+; target 1.5$/],
  ['reports', { REPORTS: '3', REPORTS_PAGES: '3', REPORTS_SEARCHES: '5' }, /3 reports: median \d+ ms, p95 \d+ ms$/],
  ['own-report', { OWN_REPORT_CASES: '100' }, /100 cases: .* report of all years \d+ ms$/],
  [
    'routes',
    { ROUTES_CASES: '40', ROUTES_LENGTH: '2', ROUTES_READS: '1', ROUTES_WRITES: '1' },
    /timed operations meet their targets(\n.*, MISSED)*$/,
  ],
  ['replay', { REPLAY_REVIEWS: '100' }, /America\/Los_Angeles.*exit 0, \d+ MB$/],
  ['console', { CONSOLE_RETURNS: '200', CONSOLE_RUNS: '1', CONSOLE_CHANGES: '1' }, /is seen, .*\n +the longest .*$/],
  [
    'compare',
    { COMPARE_WITH: '.', COMPARE_TURNS: '3', COMPARE_IMPORT_ROWS: '50', COMPARE_CASES: '20', COMPARE_LOADS: '1', COMPARE_STORED: '200' },
    /\nApprove, 200 stored cases against 20, .* times as long .*$/,
  ],
  ['start', {}, /gateway idle: \d+ MB.*$/],
];
const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: Record<string, string> };
/** Skips the import benchmarks if their file, which lies outside the clone, is missing. The last lines of a run report that. */
const runnable = BENCHMARKS.filter(([name]) => !['import', 'compare'].includes(name) || existsSync('../shared/data'));

test('the list of tested benchmarks includes every bench script', () => {
  const offered = Object.keys(scripts).filter((name) => name.startsWith('bench:'));
  expect(BENCHMARKS.map(([name]) => `bench:${name}`).sort()).toEqual(offered.sort());
});

test.each(runnable)(
  'bench:%s reaches its last line',
  async (name, sizes, end) => {
    const program = scripts[`bench:${name}`]?.split('node ').at(-1)?.split(' ') ?? [];
    const env = { ...process.env, NODE_ENV: undefined, DATABASE_URL: undefined, AMQP_URL: undefined, ...sizes };
    const { stdout, stderr } = spawn(process.execPath, program, { env, timeout: PATIENCE_MS });
    const [said, complained] = await Promise.all([text(stdout), text(stderr)]);
    // Checks the output instead of the exit code, because 1 also means that a target was missed.
    expect({ said: said.trimEnd(), complained }).toEqual({
      said: expect.stringMatching(end),
      complained: expect.not.stringMatching(/^\s+at /m),
    });
  },
  PATIENCE_MS + 60_000,
);
