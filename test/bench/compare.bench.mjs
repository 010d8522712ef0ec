/**
 * `npm run bench:compare -- [commit or folder] [row ...]` runs the working tree as `npm start` does, on empty servers, and checks the
 * budgets of docs/performance.md. If another version is named, that runs first and its figures are printed alongside. The rows are
 * `actions`, `screen`, `case`, `throughput`, `import` and `stored`; the default is all of them. `stored` compares the working tree with
 * itself, at two database sizes.
 *
 * Sizes: COMPARE_TURNS (100) of each action, COMPARE_LOADS (5) of each screen, COMPARE_CASES (2000) complete files, COMPARE_IMPORT_ROWS
 * (20000), COMPARE_STORED (100000). COMPARE_WITH names the other version. COMPARE_STATEMENTS=20 lists the slowest SQL of each row.
 */
import { chromium as browsers } from 'playwright-core';
import { chromium } from '../../deploy/local/servers/chromium.mjs';
import { builtCheckout } from './checkout.mjs';
import { firstPaint, openCase, signedIn } from './console-timings.mjs';
import { applyImport, ctdcRows, preview, untilReviewed } from './ctdc-import.mjs';
import { withFreshSystem } from './fresh-system.mjs';
import { drive, percentiles } from './load.mjs';
import { watchMemory } from './memory.mjs';
import { approvalRoundTrips, readyCases, timeActions } from './one-user.mjs';
import { printStatements, resetStatements, STATEMENT_STATISTICS } from './statements.mjs';
import { storeCopies } from './stored-cases.mjs';

const size = (name, usual) => Number(process.env[`COMPARE_${name}`] ?? usual);
const turns = size('TURNS', 100);
const loads = size('LOADS', 5);
const cases = size('CASES', 2_000);
const BUDGETED_IMPORT_ROWS = 20_000;
const importRows = size('IMPORT_ROWS', BUDGETED_IMPORT_ROWS);
const stored = size('STORED', 100_000);
const statements = size('STATEMENTS', 0);

const number = (value) => value.toLocaleString('en', { maximumFractionDigits: value < 100 ? 1 : 0 });

/** The median of `loads` timings in a browser where `user` has signed in, with cases in the lists. */
async function medianInBrowser(system, user, time) {
  await readyCases(system, 20);
  const { executablePath, env } = await chromium();
  const browser = await browsers.launch({ executablePath, env: { ...process.env, ...env }, args: ['--disable-gpu', '--disable-quic'] });
  try {
    const session = await signedIn(browser, system.address, user);
    const times = [];
    for (let load = 0; load < loads; load += 1) times.push(await time(browser, session));
    return percentiles(times).p50;
  } finally {
    await browser.close();
  }
}

/** Each returns its figures by label. A `budget` is the highest acceptable value. */
const COMPARED = {
  async actions(system) {
    const { patch, save, approve } = await timeActions(system, turns);
    return {
      'Save a task until its review is visible, p95': { value: save?.p95, unit: 'ms', budget: 500 },
      'Save a task until its review is visible, p50': { value: save?.p50, unit: 'ms' },
      'Save by PATCH until its review is visible, p95': { value: patch.p95, unit: 'ms' },
      'Approve, p95': { value: approve.p95, unit: 'ms', budget: 500 },
      'Approve, p50': { value: approve.p50, unit: 'ms' },
      'Approve, SQL round trips': { value: await approvalRoundTrips(system), unit: '' },
    };
  },

  async screen(system) {
    const firstScreen = async (user, path, isReturning = false) => {
      const time = async (browser, session) => (await firstPaint(browser, session, system.address + path, { isReturning })).complete;
      return { value: await medianInBrowser(system, user, time), unit: 'ms', budget: isReturning ? 1_500 : 4_500 };
    };
    return {
      'First usable screen on slow 4G, officer': await firstScreen('olga.officer', '/returns'),
      'First usable screen on slow 4G, partner': await firstScreen('carla.coordinator', '/requests'),
      'First usable screen on slow 4G, returning officer': await firstScreen('olga.officer', '/returns', true),
      'First usable screen on slow 4G, returning partner': await firstScreen('carla.coordinator', '/requests', true),
    };
  },

  async case(system) {
    const value = await medianInBrowser(system, 'olga.officer', (browser, session) => openCase(browser, session, system.address));
    return { 'Open a case from the worklist on slow 4G': { value, unit: 'ms', budget: 1_500 } };
  },

  async throughput(system) {
    await drive({ system, count: Math.ceil(cases / 3) }); // warm-up
    const { throughput } = await drive({ system, count: cases });
    return { 'Complete files, registration to ready': { value: throughput, unit: '/s' } };
  },

  async import(system) {
    const file = ctdcRows(importRows);
    const peaks = watchMemory(system.pids);
    const began = performance.now();
    const { rows } = await applyImport(system, await preview(system, file));
    const reviewed = await untilReviewed(system, rows.applied);
    const [seconds, memory] = [(performance.now() - began) / 1000, Math.max(...Object.values(peaks()))];
    if (reviewed !== importRows) throw new Error(`Only ${String(reviewed)} of ${String(importRows)} rows were reviewed.`);
    const budget = importRows === BUDGETED_IMPORT_ROWS ? 300 : undefined;
    return {
      [`Import ${number(importRows)} rows until all are reviewed`]: { value: seconds, unit: 's', budget },
      'Import, memory of the largest service': { value: memory, unit: 'MB', budget: 400 },
    };
  },
};
const CASES_IN = { actions: turns, screen: loads, case: loads, throughput: cases, import: importRows };
const ROWS = [...Object.keys(COMPARED), 'stored'];

function measure(repository, rows) {
  return withFreshSystem({ repository, settings: statements > 0 ? STATEMENT_STATISTICS : {} }, async (system) => {
    const figures = {};
    for (const row of rows) {
      console.log(`Measuring ${row} in ${repository ?? 'the working tree'}`);
      if (statements > 0) await resetStatements(system.database.url);
      Object.assign(figures, await COMPARED[row](system));
      if (statements > 0) await printStatements(system.database.url, { cases: CASES_IN[row], limit: statements });
    }
    return figures;
  });
}

/** The actions with a tenth of the stored cases, and with all of them. */
function measureGrowth() {
  return withFreshSystem({}, async (system) => {
    const { approved } = await timeActions(system, Math.ceil(turns / 2)); // also the warm-up
    const timesWith = async (total) => {
      console.log(`Measuring the working tree with ${number(total)} stored cases`);
      await storeCopies(system, approved, total);
      return timeActions(system, turns);
    };
    return [await timesWith(Math.ceil(stored / 10)), await timesWith(stored)];
  });
}

function printLine(label, values, unit, verdict = '') {
  const figures = values.map((value) => (value === undefined ? '–   ' : `${number(value)} ${unit.padEnd(2)}`).padStart(11)).join('');
  console.log(`${label.padEnd(50)}${figures}  ${verdict}`.trimEnd());
}

/** A missed budget also sets the exit code. */
function verdictOn(value, budget) {
  const isMet = value <= budget;
  if (!isMet) process.exitCode = 1;
  return `${isMet ? '✓' : '✗'} at most ${number(budget)}`;
}

/** `runs` ends with the working tree, which alone is held to the budgets. */
function printFigures(runs) {
  for (const [label, { value, unit, budget }] of Object.entries(runs.at(-1))) {
    const values = runs.map((figures) => figures[label].value);
    printLine(label, values, unit, budget && verdictOn(value, budget));
  }
}

function printGrowth([few, many]) {
  for (const action of ['Open', 'Save', 'Approve']) {
    const values = [few, many].map((times) => times[action.toLowerCase()].p95);
    const ratio = values[1] / values[0];
    const label = `${action}, ${number(stored)} stored cases against ${number(Math.ceil(stored / 10))}`;
    printLine(`${label}, p95`, values, 'ms', `${ratio.toFixed(2)} times as long  ${verdictOn(ratio, 1.3)}`);
  }
}

const given = process.argv.slice(2);
const version = given.length === 0 || ROWS.includes(given[0]) ? process.env.COMPARE_WITH : given[0];
const chosen = version === given[0] ? given.slice(1) : given;
if (chosen.some((row) => !ROWS.includes(row))) {
  console.error(`Usage: npm run bench:compare -- [commit or folder] [${ROWS.join('] [')}]`);
  process.exit(2);
}
const rows = ROWS.filter((row) => chosen.length === 0 || chosen.includes(row));
const compared = rows.filter((row) => row in COMPARED);
if (rows.includes('import')) ctdcRows(1); // fails now, and not after ten minutes, if the file is missing
if (compared.length > 0) {
  const runs = version === undefined ? [] : [await measure(builtCheckout(version), compared)];
  runs.push(await measure(undefined, compared));
  console.log(version === undefined ? '\nThe working tree:' : `\n${version}, then the working tree:`);
  printFigures(runs);
}
if (rows.includes('stored')) printGrowth(await measureGrowth());
