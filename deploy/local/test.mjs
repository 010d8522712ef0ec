/**
 * `npm test`: the static checks and the core tests, from a bare clone. `--extended` runs the other everyday tests, `--quick` what a change
 * touches, and Jest's arguments select from all tests. TEST_FULL=1 runs everything. See docs/development/testing.md.
 */
import './build/check-node.mjs';
import { execFileSync, spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { changedFiles, quickSpecs } from '../../test/runner/changes.mjs';
import { inRepository, projectOf, PROJECTS, specFiles, suiteOf } from '../../test/runner/projects.mjs';
import { compressConsole } from './build/console-bundle.mjs';
import { chromium } from './servers/chromium.mjs';
import { build, buildIsCurrent, install, InstallRefused, installIsCurrent, REPOSITORY } from './install.mjs';
import { postgresPrograms } from './servers/postgres-programs.mjs';
import { abandonPrograms, ended, ProgramFailed, runToEnd } from './runtime/processes.mjs';
import { paint, say, step } from './runtime/progress.mjs';
import { brokerPrograms } from './servers/rabbitmq-packages.mjs';

const bin = (path) => join(REPOSITORY, 'node_modules', path);

/** These follow the imports of scripts into `dist/`. */
const NEED_THE_BUILD = [
  ['Directions of dependencies', bin('dependency-cruiser/bin/dependency-cruiser.mjs'), ['apps', 'libs', 'test']],
  ['Dead code', bin('knip/bin/knip.js'), []],
];

const lint = (paths) => ['Lint', bin('oxlint/bin/oxlint'), [...paths, '--quiet', '--no-error-on-unmatched-pattern']];
/** One checker each: several work out the same types again. */
const TYPES = ['Types', bin('typescript7/bin/tsc'), ['-p', 'tsconfig.source.json', '--checkers', '1']];
const CONSOLE_TYPES = ['Types of the console', bin('typescript7/bin/tsc'), ['-p', 'apps/console/tsconfig.source.json', '--checkers', '1']];

/** Everything that needs no running system, longest first. */
const CHECKS = [lint(['.']), TYPES, CONSOLE_TYPES, ...NEED_THE_BUILD, ['Format', bin('oxfmt/bin/oxfmt'), ['--check']]];

function quickChecks(changed) {
  const code = changed.filter((file) => /\.(m?ts|tsx|mjs)$/.test(file) && existsSync(join(REPOSITORY, file)));
  const touchesConsole = changed.some((file) => /^(apps\/console|libs\/contracts)\//.test(file));
  return [TYPES, ...(touchesConsole ? [CONSOLE_TYPES] : []), ...(code.length > 0 ? [lint(code)] : [])];
}

const API_TYPES = join(REPOSITORY, 'apps/console/generate-api.mjs');

/** Beside the clone and not in it. */
const PUBLISHERS_FILES = join(REPOSITORY, '../shared/data');
const NO_FILES = 'there are no files of publishers in ../shared/data: what reads them was tested on invented rows, or not at all';

/** Checks and tests leave much short-lived garbage. Workers inherit this. */
const FOR_SHORT_RUNS = ['--max-semi-space-size=64'];

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];
let stopped = false;

const seconds = (since) => `${((Date.now() - since) / 1000).toFixed(1)} s`;

async function check([title, program, args]) {
  const began = Date.now();
  try {
    await runToEnd(process.execPath, [...FOR_SHORT_RUNS, program, ...args], { cwd: REPOSITORY, env: { ...process.env, FORCE_COLOR: '0' } });
    say(`${paint(32, '✓')} ${title} ${paint(2, seconds(began))}`);
    return true;
  } catch (error) {
    say(`${paint(31, '✗')} ${title} ${paint(2, seconds(began))}\n${error.message}`);
    return false;
  }
}

/** Two at a time, the build being one of them. Not beside the tests: a system under test uses processor time even while it waits. */
async function runChecks(checks, building) {
  const waiting = [...checks];
  let failed = 0;
  const oneAfterAnother = async () => {
    while (waiting.length > 0 && !stopped) {
      const next = waiting.shift();
      if (NEED_THE_BUILD.includes(next)) await building;
      if (!(await check(next))) failed += 1;
    }
  };
  await Promise.all([building.then(oneAfterAnother), oneAfterAnother()]);
  return failed;
}

/** A file that could not run and a test that was skipped count as failed: neither has shown anything. */
function verdict(files) {
  const tests = files.flatMap(({ assertionResults }) => assertionResults);
  const passed = tests.filter(({ status }) => status === 'passed').length;
  const didNotRun = files.filter(
    ({ status, assertionResults }) => status === 'failed' && assertionResults.every((test) => test.status === 'passed'),
  );
  return { passed, failed: tests.length - passed + didNotRun.length };
}

/** Jest reports what `-t` leaves out as skipped. */
function askedFor(files, args) {
  if (!args.some((arg) => /^(-t|--testNamePattern)(=|$)/.test(arg))) return files;
  return files.map((file) => ({ ...file, assertionResults: file.assertionResults.filter(({ status }) => status !== 'pending') }));
}

/** Where the time goes: the first place to look when a run grows too long. */
function slowest(files) {
  const times = files.map(({ name, startTime, endTime }) => ({
    file: inRepository(name),
    taken: Math.round((endTime - startTime) / 1000),
  }));
  const longest = times.sort((one, other) => other.taken - one.taken).slice(0, 8);
  return longest.map(({ file, taken }) => `${file} ${taken} s`).join(', ');
}

/** Start-up is the time of a file outside its tests: loading, and starting and stopping what it tests. */
function timesByProject(files) {
  const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);
  return PROJECTS.flatMap((project) => {
    const own = files.filter(({ name }) => projectOf(inRepository(name)) === project);
    const total = sum(own.map(({ startTime, endTime }) => endTime - startTime));
    const inTests = sum(own.flatMap(({ assertionResults }) => assertionResults.map(({ duration }) => duration ?? 0)));
    const startUp = Math.round(100 * (1 - inTests / total));
    return total === 0 ? [] : [`${project} ${own.length} files ${Math.round(total / 1000)} s (start-up ${startUp} %)`];
  }).join(', ');
}

/** Runs jest; what became of each file, or undefined when it did not get as far as that (it said why). */
async function jest(args) {
  const folder = mkdtempSync(join(tmpdir(), 'safeguard-report-'));
  const outputFile = join(folder, 'jest.json');
  try {
    const child = spawn(
      process.execPath,
      [...FOR_SHORT_RUNS, bin('jest/bin/jest.js'), '--ci', '--json', `--outputFile=${outputFile}`, ...args],
      {
        cwd: REPOSITORY,
        // Jest prints its report to stdout with --json although it is in the file: only its progress (stderr) is for people.
        stdio: ['ignore', 'ignore', 'inherit'],
        env: {
          ...process.env,
          NODE_ENV: 'test',
          TZ: 'UTC',
        },
      },
    );
    const passOn = (signal) => child.kill(signal); // it stops its servers
    for (const signal of SIGNALS) process.on(signal, passOn);
    await ended(child);
    for (const signal of SIGNALS) process.off(signal, passOn);
    return JSON.parse(readFileSync(outputFile, 'utf8')).testResults;
  } catch (error) {
    if (error.code !== 'ENOENT') throw error;
    return undefined;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function runTests(args) {
  const files = await jest(args);
  if (!files) return { passed: 0, failed: 1 };
  if (files.length > 20) say(`\nSummed over workers: ${timesByProject(files)}\nLongest: ${slowest(files)}`);
  return verdict(askedFor(files, args));
}

/** Installing leaves a core idle. What cannot be fetched is tried again by whoever needs it, and they say what went wrong. */
function fetchProgramsMeanwhile() {
  const { TEST_DATABASE_URL, TEST_AMQP_URL } = process.env;
  return Promise.allSettled([chromium(), TEST_DATABASE_URL || postgresPrograms(tmpdir()), TEST_AMQP_URL || brokerPrograms()]);
}

/** Whether Jest selects a system test by these arguments. If it refuses them, the run itself says why. */
function selectsSystemTest(args) {
  try {
    const listing = [bin('jest/bin/jest.js'), '--listTests', '--json', ...args];
    const listed = execFileSync(process.execPath, listing, { cwd: REPOSITORY, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
    return JSON.parse(listed.slice(listed.indexOf('['))).some((file) => projectOf(inRepository(file)) === 'system');
  } catch {
    return false;
  }
}

/** The checks, Jest's arguments and the need for a build, for the command's arguments. */
function plan(args) {
  const suite = (name) => ['--runTestsByPath', ...specFiles().filter((spec) => suiteOf(spec) === name)];
  if (args.length === 0) return { checks: CHECKS, jestArgs: process.env.TEST_FULL === '1' ? [] : suite('core'), needsBuild: true };
  if (args[0] === '--extended') return { checks: [], jestArgs: [...suite('extended'), ...args.slice(1)], needsBuild: true };
  if (args[0] !== '--quick') return { checks: [], jestArgs: args, needsBuild: selectsSystemTest(args) };
  const changed = args.length > 1 ? args.slice(1) : changedFiles();
  return { checks: quickChecks(changed), jestArgs: ['--runTestsByPath', ...quickSpecs(changed, specFiles())], needsBuild: false };
}

/** Each full run draws other random cases, which can be repeated. */
function chooseSeed() {
  if (process.env.TEST_FULL !== '1' || process.env.TEST_SEED) return;
  process.env.TEST_SEED = String(randomInt(2 ** 31));
  say(`Random cases are drawn by seed ${process.env.TEST_SEED}: TEST_SEED=${process.env.TEST_SEED} draws them again.`);
}

async function completeBuild() {
  if (!buildIsCurrent()) await step('Building', () => build());
  await step('Compressing the console', () => compressConsole(REPOSITORY));
}

async function main(args) {
  const began = Date.now();
  chooseSeed();
  const fetching = args.length === 0 || args[0] === '--extended' ? fetchProgramsMeanwhile() : undefined;
  if (!installIsCurrent()) await step('Installing dependencies', () => install());
  const { checks, jestArgs, needsBuild } = plan(args);
  const building = needsBuild ? completeBuild() : Promise.resolve();
  if (checks.length > 0) await step('Generating the API types', () => runToEnd(process.execPath, [API_TYPES]));
  const failedChecks = await runChecks(checks, building);
  await building;
  await step('Fetching database, broker and browser', () => fetching);
  if (stopped) return 130;
  const { passed, failed } = await runTests(jestArgs);
  if (stopped) return 130;
  if (!existsSync(PUBLISHERS_FILES)) say(`${paint(33, '!')} ${NO_FILES}`);
  say(`\nAfter ${seconds(began)}${failedChecks > 0 ? `, ${failedChecks} of ${checks.length} checks failed (above)` : ''}:`);
  say(`${passed} passed, ${failed + failedChecks} failed`);
  return failed + failedChecks === 0 && passed > 0 ? 0 : 1;
}

for (const signal of SIGNALS) {
  process.on(signal, () => {
    stopped = true;
    abandonPrograms();
  });
}
try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  say(`${paint(31, '✗')} ${error instanceof ProgramFailed || error instanceof InstallRefused ? error.message : error.stack}`);
  process.exitCode = 1;
  stopped = true;
  abandonPrograms();
}
