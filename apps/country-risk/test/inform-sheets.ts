import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { COUNTRIES } from '@safeguard/contracts';
import { zipEntries } from '@safeguard/uploads';
import { readSheets } from '../src/country-data/indicator/source/workbook.loader.js';
import type { Cell, Sheets } from '../src/country-data/indicator/source/workbook.loader.js';
import { shippedRulebook } from '../src/rulebook/load-rulebook.js';
import { SHARED_DATA } from './read-source.js';

const shared = join(SHARED_DATA, 'inform_risk/inform_risk_2025_v070.xlsx');
export const MAIN = 'INFORM Risk 2025 (a-z)';

/** Builds an invented but consistent workbook in the publisher's layout, for clones without the shared data folder. */
function inventedSheets(): Sheets {
  const codes = readFileSync(join(dirname(shippedRulebook()), 'test/inform-risk-2025-v070.csv'), 'utf8')
    .split('\n')
    .filter((line) => line.includes('inform-risk-class'))
    .map((line) => line.slice(0, 2));
  const names = new Map(Object.entries(ALPHA3));
  const rows: Cell[][] = codes.map((code, index) => {
    const score = Math.round((1 + (index % 80) / 10) * 10) / 10;
    const name = score < 2.2 ? 'Very Low' : score < 3.2 ? 'Low' : score < 5.1 ? 'Medium' : score < 7 ? 'High' : 'Very High';
    return [`Country ${String(index)}`, names.get(code) ?? '', score, name, score, score, score, score / 2, 10 - score];
  });
  const header = [
    'COUNTRY',
    'ISO3',
    'INFORM RISK',
    'RISK CLASS',
    'HAZARD & EXPOSURE',
    'VULNERABILITY',
    'LACK OF COPING CAPACITY',
    'Current Conflict Intensity',
    'Access to health care',
  ];
  const component = (title: string, column: number): Cell[][] => [
    [null, null, title],
    ...rows.map((row) => [row[0]!, row[1]!, row[column]!]),
  ];
  return new Map<string, Cell[][]>([
    [MAIN, [header, ...rows]],
    ['About', [['release:'], ['31 March 2025 v 0.7.0'], ['2025 2nd edition']]],
    ['Hazard & Exposure', component('Current Conflict Intensity', 7)],
    ['Lack of Coping Capacity', component('Access to health care Index', 8)],
  ]);
}
const ALPHA3: Record<string, string> = {};
for (const [alpha2, alpha3] of COUNTRIES) ALPHA3[alpha2] = alpha3;

/** The publisher's real workbook, if the shared data folder exists. */
export const workbook = existsSync(shared) ? readFileSync(shared) : undefined;
export const sheets: Sheets = workbook === undefined ? inventedSheets() : await readSheets(await zipEntries(workbook, Error));
