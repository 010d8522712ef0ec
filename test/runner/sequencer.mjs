/** Orders the spec files by their recorded times. `UPDATE_TIMES=1` records them again, and `TEST_SHUFFLE=<seed>` shuffles instead. */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { inRepository, projectOf, specFiles } from './projects.mjs';

const TIMES_FILE = new URL('./file-times.json', import.meta.url);
/** Seconds by file. Files that take less than `LISTED_FROM` are left out. */
const TIMES = JSON.parse(readFileSync(TIMES_FILE, 'utf8'));
const LISTED_FROM = 3;
const UNLISTED = { unit: 0, service: 2, system: 2 };
/** Other tests of the whole system between two of the browser: side by side, two browsers take three times as long. */
const APART = 3;
const BENCHMARKS = 'test/bench/benchmarks.full.spec.ts';

const fileOf = ({ path }) => inRepository(path);
const secondsOf = (test) => TIMES[fileOf(test)] ?? UNLISTED[projectOf(fileOf(test))];
const isIn =
  (...folders) =>
  (test) =>
    folders.some((folder) => fileOf(test).startsWith(`${folder}/`));

function shuffled(tests, seed) {
  const rank = (test) =>
    createHash('sha256')
      .update(`${seed}:${fileOf(test)}`)
      .digest('hex');
  return tests.toSorted((a, b) => rank(a).localeCompare(rank(b)));
}

/** What takes longest comes first, so that no core is idle at the end. */
function longestFirst(tests) {
  const byTime = tests.toSorted((a, b) => secondsOf(b) - secondsOf(a) || (a.path < b.path ? -1 : 1));
  const browsers = byTime.filter(isIn('test/browser'));
  const system = byTime.filter((test) => isIn('test')(test) && !browsers.includes(test) && secondsOf(test) >= LISTED_FROM);
  const order = [];
  while (browsers.length > 0 || system.length > 0) order.push(...browsers.splice(0, 1), ...system.splice(0, APART));
  // These mostly wait. Beside each other they leave a core idle, while two tests of the whole system fill both.
  const waiting = byTime.filter(isIn('apps/notification', 'libs/messaging'));
  const mixed = order.flatMap((test, index) => [test, ...waiting.slice(index, index + 1)]);
  // The benchmarks fill both cores by themselves, and would starve the tests beside them.
  const benchmarks = byTime.filter((test) => fileOf(test) === BENCHMARKS);
  return [...new Set([...mixed, ...byTime]).difference(new Set(benchmarks)), ...benchmarks];
}

export default class Sequencer {
  sort(tests) {
    const { TEST_SHUFFLE } = process.env;
    return TEST_SHUFFLE ? shuffled(tests, TEST_SHUFFLE) : longestFirst(tests);
  }

  cacheResults(_tests, { testResults }) {
    if (process.env.UPDATE_TIMES !== '1') return;
    const times = { ...TIMES };
    for (const { testFilePath, perfStats } of testResults) times[inRepository(testFilePath)] = Math.round(perfStats.runtime / 1000);
    const listed = specFiles(true).filter((file) => times[file] >= LISTED_FROM);
    writeFileSync(TIMES_FILE, `${JSON.stringify(Object.fromEntries(listed.sort().map((file) => [file, times[file]])), null, 2)}\n`);
  }
}
