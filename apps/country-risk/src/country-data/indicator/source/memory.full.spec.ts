import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { zipOf } from '../../../../test/zip.js';
import { shippedRulebook } from '../../../rulebook/load-rulebook.js';

const CHILD = join(dirname(shippedRulebook()), 'test/read-in-child.mjs');
const MEGABYTES = 1024;
const MAX_MB = 400;
/** A stricter memory limit for workbooks, which leaves a margin below the real limit for a busy machine. */
const MAX_WORKBOOK_MB = 320;

interface Outcome {
  readonly refused?: { readonly pointer: string; readonly rule: string };
  readonly taken?: number;
  readonly maxRssMb: number;
}
/**
 * Reads the files sequentially in one child process, which takes a second to start. The process's peak memory is an upper bound for each
 * file's memory use.
 */
async function readInChild(...asked: readonly (readonly [name: string, size: number | string])[]): Promise<Outcome[]> {
  const { stdout } = await promisify(execFile)(process.execPath, [CHILD, ...asked.map((each) => each.join('='))], { timeout: TIMEOUT_MS });
  return stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Outcome);
}
const TIMEOUT_MS = 3_000_000;

test(
  'memory held by the test itself is not counted as the reader’s',
  async () => {
    const held = Buffer.alloc(MAX_MB * 1024 * 1024, 1);
    const [outcome] = await readInChild(['commas in one line', 1]);
    expect(outcome?.maxRssMb).toBeLessThan(held.length / 1024 / 1024);
  },
  TIMEOUT_MS,
);

const XML = 'http://schemas.openxmlformats.org';
const LINK = `${XML}/officeDocument/2006/relationships`;
/** A workbook of one sheet with these rows. */
function workbookOf(rows: string): Buffer {
  const related = (id: string, type: string, target: string): string =>
    `<Relationships xmlns="${XML}/package/2006/relationships"><Relationship Id="${id}" Type="${LINK}/${type}" Target="${target}"/></Relationships>`;
  const files = {
    '[Content_Types].xml': `<Types xmlns="${XML}/package/2006/content-types"><Override PartName="/xl/workbook.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml"/></Types>`,
    '_rels/.rels': related('a', 'officeDocument', 'xl/workbook.xml'),
    'xl/workbook.xml': `<workbook xmlns="${XML}/spreadsheetml/2006/main" xmlns:r="${LINK}"><sheets><sheet name="S" sheetId="1" r:id="b"/></sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': related('b', 'worksheet', 'worksheets/sheet1.xml'),
    'xl/worksheets/sheet1.xml': `<worksheet xmlns="${XML}/spreadsheetml/2006/main"><sheetData>${rows}</sheetData></worksheet>`,
  };
  return zipOf(Object.entries(files).map(([name, text]) => ({ name, data: Buffer.from(text) })));
}
const textRow = (row: number): string =>
  `<row r="${String(row)}"><c r="A${String(row)}" t="inlineStr"><is><t>${'x'.repeat(30_000)}</t></is></c></row>`;

describe('a workbook of a few kilobytes is refused before it takes the memory of the service', () => {
  const folder = mkdtempSync(join(tmpdir(), 'workbook-'));
  afterAll(() => {
    rmSync(folder, { recursive: true });
  });

  const BOOKS = [
    ['with a cell in its last corner', '<row r="1048576"><c r="XFD1048576"><v>1</v></c></row>', 'xlsx-size'],
    ['with a cell far beyond its last column', '<row r="1"><c r="ZZZZZZ1"><v>1</v></c></row>', 'xlsx-size'],
    ['full of text', Array.from({ length: 780 }, (_, index) => textRow(index + 1)).join(''), 'header'],
    [
      'that unpacks to more than any publisher’s',
      Array.from({ length: 1_800 }, (_, index) => textRow(index + 1)).join(''),
      'unpacked-size',
    ],
  ] as const;
  let outcomes: readonly Outcome[] = [];
  beforeAll(async () => {
    const files = BOOKS.map(([, rows], index) => {
      const file = join(folder, `${String(index)}.xlsx`);
      writeFileSync(file, workbookOf(rows));
      return ['workbook', file] as const;
    });
    outcomes = await readInChild(...files);
  }, TIMEOUT_MS);

  test.each(BOOKS.map(([name, , rule], index) => [name, rule, index] as const))('%s', (_, rule, index) => {
    expect(outcomes[index]).toMatchObject({ refused: { rule } });
    expect(outcomes[index]?.maxRssMb).toBeLessThan(MAX_WORKBOOK_MB);
  });
});

describe(`hostile files of ${String(MEGABYTES)} MB are refused, name their row, and need less than ${String(MAX_MB)} MB of memory`, () => {
  const FILES = [
    ['commas in one line', MEGABYTES, 'row 1', 'csv'],
    ['commas in wide lines without a header', MEGABYTES, 'row 1', 'header'],
    ['one cell without end', MEGABYTES, 'row 2', 'csv'],
    ['lines in one quoted cell', MEGABYTES, 'row 2', 'csv'],
    ['blank lines', MEGABYTES, 'row 1', 'header'],
    ['a gzip of blanks', MEGABYTES, 'row 1', 'csv'],
    // A million rows are slow to read, however small the file is.
    ...['commas in lines below a header', 'a gzip of lines of commas'].map((name) => [name, MEGABYTES, 'row 1000001', 'rows'] as const),
    ['a list of lists', MEGABYTES, 'file', 'size'],
    ['tags without text', MEGABYTES, 'file', 'size'],
    // These are just small enough to be read whole.
    ['a list of lists', 7.5, '', ''],
    ['tags without text', 7.5, '', ''],
  ] as const;
  const EVENTS = ['events without end', MEGABYTES / 4] as const;
  let outcomes: readonly Outcome[] = [];
  beforeAll(async () => {
    outcomes = await readInChild(...FILES.map(([name, size]) => [name, size] as const), EVENTS);
  }, TIMEOUT_MS);

  test.each(FILES.map((file, index) => [...file, index] as const))('%s of %d MB', (_, __, pointer, rule, index) => {
    expect(outcomes[index]).toMatchObject({
      refused: { pointer: expect.stringContaining(pointer), rule: expect.stringContaining(rule) },
    });
    expect(outcomes[index]?.maxRssMb).toBeLessThan(MAX_MB);
  });

  test('rejects an endless list of events after a million rows, within the same memory limit', () => {
    const outcome = outcomes.at(-1);
    expect(outcome).toMatchObject({ refused: { pointer: 'row 1000001', rule: 'rows' } });
    expect(outcome?.maxRssMb).toBeLessThan(MAX_MB);
  });
});
