import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { csvOf, SAMPLE_TABLES } from '../../../../test/sample-files.js';
import { readDimensions } from '../../../country/dimension-level.js';
import { loadRulebook } from '../../../rulebook/load-rulebook.js';
import { embeddedFile } from '../embedded.loader.js';
import { indicatorRules } from '../indicator-value.js';
import { makeSnapshot } from './make-snapshot.loader.js';
import { figuresOf, figuresToLoad } from './snapshot.js';
import type { Figure, Snapshot } from './snapshot.js';

const TODAY = '2027-01-03';
const rules = loadRulebook().content.destination;
const shipped = figuresOf(JSON.parse(embeddedFile('snapshot.json').toString()) as Snapshot);

test('every shipped figure states its provenance, and ranks and rates are labelled as derived', () => {
  expect(shipped.filter((one) => !one.publisher || !one.edition || !one.licence || !one.source.startsWith('https://'))).toEqual([]);
  const derived = new Set(shipped.filter(({ origin }) => origin === 'derived').map(({ indicator }) => indicator));
  expect([...derived].sort()).toEqual([
    'displaced-per-thousand',
    'ucdp-deaths-per-million',
    'wgi-control-of-corruption',
    'wgi-political-stability',
    'wgi-rule-of-law',
  ]);
  expect(new Set(shipped.map(({ origin }) => origin))).toEqual(new Set(['original', 'transcribed', 'derived']));
});

test("Afghanistan's political stability is extreme by its rank, although its score would read as moderate", () => {
  const values = shipped.filter(({ country }) => country === 'AF').map((one) => ({ ...one, importId: '', checksum: '' }));
  const [conflict] = readDimensions(values, rules, TODAY);
  expect(conflict?.indicators.find(({ rule }) => rule.code === 'wgi-political-stability')?.level).toBe('extreme');
});

describe('which figures are loaded', () => {
  const figure = (indicator: string, value: number, referenceEnd = '2025-12-31'): Figure => ({
    ...shipped[0]!,
    indicator,
    value,
    referenceEnd,
  });
  const count = figure('ucdp-deaths', 10);
  const load = (figures: Figure[], stored: Figure, isFromSnapshot: boolean) =>
    figuresToLoad(figures, [{ ...stored, isFromSnapshot }], indicatorRules(rules), TODAY);

  test.each([
    ["an analyst's earlier period is replaced", '2024-12-31', false, [count]],
    ["an analyst's same period stays", '2025-12-31', false, []],
    ["an analyst's later period stays", '2026-12-31', false, []],
    ['an earlier snapshot is corrected', '2025-12-31', true, [count]],
    ['a later snapshot stays', '2026-12-31', true, []],
  ])('%s', (_, end, isFromSnapshot, expected) => {
    expect(load([count], figure('ucdp-deaths', 5_000, end), isFromSnapshot)).toEqual(expected);
  });

  test("the snapshot's rate does not soften an analyst's count", () => {
    expect(load([count, figure('ucdp-deaths-per-million', 1)], figure('ucdp-deaths', 5_000), false)).toEqual([]);
  });

  test('skips a figure whose period has not ended', () => {
    expect(load([figure('ucdp-deaths', 1, '2027-12-31')], count, true)).toEqual([]);
  });
});

describe('regenerating', () => {
  const folder = mkdtempSync(join(tmpdir(), 'snapshot-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  const input = (source: string) => {
    const { header, rows, given } = SAMPLE_TABLES.find((table) => table.source === source)!;
    writeFileSync(join(folder, `${source}.csv`), csvOf(header, rows));
    return { file: `${source}.csv`, source, origin: 'original', ...given };
  };

  test('calculates rates from the population in an earlier file', async () => {
    const figures = figuresOf(await makeSnapshot([input('undp-hdr'), input('unhcr-figures')], folder, TODAY));
    const andorra = (code: string) => figures.find(({ country, indicator }) => country === 'AD' && indicator === code);
    expect(andorra('population')).toMatchObject({ value: 1_500_000, origin: 'original', licence: 'CC BY 3.0 IGO' });
    expect(andorra('displaced-per-thousand')).toMatchObject({ value: expect.closeTo(5 / 1_500, 6), origin: 'derived', publisher: 'UNHCR' });
  });

  test('refuses figures without an open licence, and names a missing or unreadable file', async () => {
    const make = (one: ReturnType<typeof input>) => makeSnapshot([one], folder, TODAY);
    await expect(make(input('analyst-table'))).rejects.toThrow('"none: invented" is not a known open licence');
    await expect(make({ ...input('us-tip'), file: 'gone.csv' })).rejects.toThrow('gone.csv is not in');
    await expect(make({ ...input('us-tip'), source: 'undp-hdr' })).rejects.toThrow(/^us-tip.csv, row 1: .*has no column/);
  });
});
