/**
 * `npm run bench:compare -- <commit or folder> [row ...]` runs that version and the working tree in turn, each as `npm start` does on empty
 * servers, and prints the ratios. The rows are `actions`, `screen`, `throughput`, `import` and `stored`; the default is all of them.
 * `stored` compares the working tree with itself, at two database sizes.
 *
 * Sizes: COMPARE_TURNS (100) of each action, COMPARE_LOADS (5) of each screen, COMPARE_CASES (2000) complete files, COMPARE_IMPORT_ROWS
 * (20000), COMPARE_STORED (100000). COMPARE_WITH replaces the first argument. COMPARE_STATEMENTS=20 lists the slowest SQL of each row.
 */
import { chromium as browsers } from 'playwright-core';
import { chromium } from '../../deploy/local/servers/chromium.mjs';
import { builtCheckout } from './checkout.mjs';
import { firstPaint, signedIn } from './console-timings.mjs';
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
const importRows = size('IMPORT_ROWS', 20_000);
const stored = size('STORED', 100_000);
const statements = size('STATEMENTS', 0);

const number = (value) => value.toLocaleString('en', { maximumFractionDigits: value < 100 ? 1 : 0 });

/** Each returns its figures by label. A figure is better when lower, unless it is a rate. */
const COMPARED = {
  async actions(system) {
    const { save, approve } = await timeActions(system, turns);
    return {
      'Save an answer until its review is visible, p95': { value: save.p95, unit: 'ms', target: 2 },
      'Save an answer until its review is visible, p50': { value: save.p50, unit: 'ms' },
      'Approve, p95': { value: approve.p95, unit: 'ms', target: 2 },
      'Approve, p50': { value: approve.p50, unit: 'ms' },
      'Approve, SQL round trips': { value: await approvalRoundTrips(system), unit: '', atMost: 20 },
    };
  },

  async screen(system) {
    await readyCases(system, 20);
    const { executablePath, env } = await chromium();
    const browser = await browsers.launch({ executablePath, env: { ...process.env, ...env }, args: ['--disable-gpu', '--disable-quic'] });
    const firstScreen = async (user, path) => {
      const session = await signedIn(browser, system.address, user);
      const times = [];
      for (let load = 0; load < loads; load += 1) times.push((await firstPaint(browser, session, system.address + path)).complete);
      return { value: percentiles(times).p50, unit: 'ms', target: 1.6 };
    };
    try {
      return {
        'First usable screen on slow 4G, officer': await firstScreen('olga.officer', '/returns'),
        'First usable screen on slow 4G, partner': await firstScreen('carla.coordinator', '/requests'),
      };
    } finally {
      await browser.close();
    }
  },

  async throughput(system) {
    await drive({ system, count: Math.ceil(cases / 3) }); // warm-up
    const { throughput } = await drive({ system, count: cases });
    return { 'Complete files, registration to ready': { value: throughput, unit: '/s', isRate: true, target: 1.5 } };
  },

  async import(system) {
    const file = ctdcRows(importRows);
    const peaks = watchMemory(system.pids);
    const began = performance.now();
    const { rows } = await applyImport(system, await preview(system, file));
    const reviewed = await untilReviewed(system, rows.applied);
    const [seconds, memory] = [(performance.now() - began) / 1000, Math.max(...Object.values(peaks()))];
    if (reviewed !== importRows) throw new Error(`Only ${String(reviewed)} of ${String(importRows)} rows were reviewed.`);
    return {
      [`Import ${number(importRows)} rows until all are reviewed`]: { value: seconds, unit: 's', target: 3 },
      'Import, memory of the largest service': { value: memory, unit: 'MB', atMost: 400 },
    };
  },
};
const CASES_IN = { actions: turns, screen: loads, throughput: cases, import: importRows };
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

function printLine(label, values, unit, ratio, [target, isMet] = []) {
  if (isMet === false) process.exitCode = 1;
  const figures = values.map((value) => `${number(value)} ${unit.padEnd(2)}`.padStart(11)).join('');
  console.log(`${label.padEnd(50)}${figures}  ${ratio.padEnd(20)}${target ? `${isMet ? '✓' : '✗'} ${target}` : ''}`.trimEnd());
}

function printComparison(before, after) {
  for (const [label, { value, unit, isRate, target, atMost }] of Object.entries(after)) {
    const values = [before[label].value, value];
    const ratio = isRate ? value / values[0] : values[0] / value;
    if (atMost) printLine(label, values, unit, '', [`at most ${String(atMost)}`, value <= atMost]);
    else printLine(label, values, unit, `${ratio.toFixed(2)} times as fast`, target && [`at least ${String(target)}`, ratio >= target]);
  }
}

function printGrowth([few, many]) {
  for (const action of ['Open', 'Save', 'Approve']) {
    const values = [few, many].map((times) => times[action.toLowerCase()].p95);
    const ratio = values[1] / values[0];
    const label = `${action}, ${number(stored)} stored cases against ${number(Math.ceil(stored / 10))}`;
    printLine(`${label}, p95`, values, 'ms', `${ratio.toFixed(2)} times as long`, ['at most 1.3', ratio <= 1.3]);
  }
}

const [version = process.env.COMPARE_WITH, ...chosen] = process.argv.slice(2);
if (version === undefined || chosen.some((row) => !ROWS.includes(row))) {
  console.error(`Usage: npm run bench:compare -- <commit or folder> [${ROWS.join('] [')}]`);
  process.exit(2);
}
const rows = ROWS.filter((row) => chosen.length === 0 || chosen.includes(row));
const compared = rows.filter((row) => row in COMPARED);
if (rows.includes('import')) ctdcRows(1); // fails now, and not after ten minutes, if the file is missing
if (compared.length > 0) {
  const before = await measure(builtCheckout(version), compared);
  const after = await measure(undefined, compared);
  console.log(`\n${version}, then the working tree:`);
  printComparison(before, after);
}
if (rows.includes('stored')) printGrowth(await measureGrowth());
