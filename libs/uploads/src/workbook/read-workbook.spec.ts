import { readFileSync } from 'node:fs';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { publishersFile } from '@safeguard/testing';
import * as fc from 'fast-check';
import { strToU8, zipSync } from 'fflate';
import readByLibrary from 'read-excel-file/node';
import writeXlsx from 'write-excel-file/node';
import { zipEntries } from '../zip-entries.js';
import { isDateFormat } from './cell-value.js';
import { readWorkbook } from './read-workbook.js';

const link = (id: string, kind: string, target: string): string => `<Relationship Id="${id}" Type="x/${kind}" Target="${target}"/>`;
const sheet = (rows: string): string => `<worksheet><sheetData>${rows}</sheetData></worksheet>`;
const text = (value: string): string => `<c t="inlineStr"><is><t>${value}</t></is></c>`;

function book(rows: string, parts: Record<string, string | Buffer> = {}, level: 0 | 1 = 1): Buffer {
  const files = {
    'xl/workbook.xml': '<workbook><sheets><sheet name="S" r:id="a"/></sheets></workbook>',
    'xl/_rels/workbook.xml.rels': `<Relationships>${link('a', 'worksheet', 'worksheets/a.xml')}</Relationships>`,
    'xl/worksheets/a.xml': sheet(rows),
    ...parts,
  };
  const bytes = Object.entries(files).map(([name, part]) => [name, typeof part === 'string' ? strToU8(part) : part] as const);
  return Buffer.from(zipSync(Object.fromEntries(bytes), { level }));
}

async function read(zip: Buffer, onRow?: () => void): Promise<Record<string, unknown[][]>> {
  const sheets: Record<string, unknown[][]> = {};
  for await (const each of readWorkbook(await zipEntries(zip, Error))) {
    const held: unknown[][] = (sheets[each.name] = []);
    for await (const row of each.values()) {
      if (onRow === undefined) held.push(row);
      else onRow();
    }
  }
  return sheets;
}

/**
 * Expects the same values as read-excel-file gives. Earlier versions used that library, and stored rows are recognised by the values that
 * were read from them.
 */
async function expectAsLibrary(zip: Buffer): Promise<void> {
  const short = (row: unknown[]): unknown[] => row.slice(0, row.findLastIndex((cell) => cell !== null) + 1);
  // The library rounds times down to the millisecond.
  const comparable = (cell: unknown) =>
    cell instanceof Date ? Math.round(cell.getTime() / 1_000) : cell instanceof Object && 'error' in cell ? null : cell;
  const table = (rows: unknown[][]): string => JSON.stringify(rows.map((row) => short(row.map(comparable))));
  const ours = Object.entries(await read(zip)).map(([name, rows]) => [name, table(rows)]);
  expect(ours).toEqual((await readByLibrary(zip)).map(({ sheet: name, data }) => [name.trim(), table(data)]));
}

describe('reads as read-excel-file does', () => {
  test('any generated workbook gives the same values', async () => {
    const day = fc
      .date({ min: new Date('1901-01-01'), max: new Date('2100-01-01'), noInvalidDate: true })
      .map((date) => new Date(date.setUTCMilliseconds(0)));
    const cell = fc.oneof(
      fc.constant(null),
      fc.string({ unit: 'grapheme' }).map((value) => ({ value })),
      fc.constantFrom('<&>"\'', ' a\nb ', '007').map((value) => ({ value })),
      fc.double({ noNaN: true, noDefaultInfinity: true }).map((value) => ({ value, type: Number, format: '#,##0.00' })),
      fc.boolean().map((value) => ({ value, type: Boolean })),
      fc.record(
        { value: day, type: fc.constant(Date), format: fc.constantFrom('dd.mm.yyyy', 'd mmm yy hh:mm AM/PM') },
        { noNullPrototype: true },
      ),
    );
    const rows = fc.array(fc.array(cell, { minLength: 1 }), { minLength: 1 });
    const isTheSame = async (data: unknown): Promise<void> => expectAsLibrary(await writeXlsx(data as never[][]).toBuffer());
    await fc.assert(fc.property(rows, isTheSame), { numRuns: 25 });
  });

  const files = [
    'htcds/HTCDS_Excel_Spreadsheet_v2.0.xlsx',
    'htcds/HTCDS_Excel_Spreadsheet_single_select_with_validation_v2.0.xlsx',
    'htcds/htcds_xlsform.xlsx',
    'inform_risk/inform_risk_2025_v070.xlsx',
  ];
  for (const name of files) {
    const file = publishersFile(name);
    if (file !== undefined) test(name, () => expectAsLibrary(readFileSync(file)));
  }
});

test('rows are yielded as they are unpacked, before the end of the sheet is read', async () => {
  let rows = 0;
  const zip = book(`${`<row>${text('x'.repeat(1_000))}</row>`.repeat(1_000)}<row>`);
  await expect(read(zip, () => (rows += 1))).rejects.toMatchObject({ rule: 'xlsx' });
  expect(rows).toBeGreaterThan(900);
});

test('a character, tag or entity may span two chunks of the sheet', async () => {
  const row = `<row spans="a>b">${text('Zoë&amp;𠮷&#x20BB7;')}</row>`;
  for (let shift = 0; shift < Buffer.byteLength(row); shift += 1) {
    const before = ' '.repeat(64 * 1024 - '<worksheet><sheetData>'.length - shift);
    expect(await read(book(before + row, {}, 0))).toEqual({ S: [['Zoë&𠮷𠮷']] });
  }
});

test('texts are joined from their runs, without phonetic guides', async () => {
  const runs = '<r><t>An</t></r><r><rPr><b/></rPr><t><![CDATA[a <]]>_x0021_</t></r><rPh><t>アナ</t></rPh>';
  const rows = `<row><c t="s"><v>1</v></c><c t="inlineStr"><is>${runs}</is></c></row>`;
  expect(await read(book(rows, { 'xl/sharedStrings.xml': `<sst><si/><si>${runs}</si></sst>` }))).toEqual({ S: [['Ana <!', 'Ana <!']] });
});

test('rows and cells keep their positions with any tag prefix, and trailing empty rows and cells are dropped', async () => {
  const rows = '<x:row r="2"><x:c r="C2"><x:v>1</x:v></x:c><x:c><x:v>2</x:v></x:c><x:c r="Z2"/></x:row><x:row r="9"><x:c/></x:row>';
  expect(await read(book(rows))).toEqual({ S: [[], [null, null, 1, 2]] });
});

test('days are counted from 1904 where the workbook says so', async () => {
  const styles = '<s><cellStyleXfs><xf numFmtId="14"/></cellStyleXfs><cellXfs><xf/><xf numFmtId="14"/></cellXfs></s>';
  const contents = '<workbook><workbookPr date1904="1"/><sheets><sheet name="S" r:id="a"/></sheets></workbook>';
  const rows = '<row><c s="1"><v>1</v></c><c s="0"><v>1</v></c><c t="d"><v>1904-01-02T00:00:00</v></c></row>';
  const day = new Date('1904-01-02');
  expect(await read(book(rows, { 'xl/styles.xml': styles, 'xl/workbook.xml': contents }))).toEqual({ S: [[day, 1, day]] });
});

test('an invalid date fails only its own cell, and alternative styles are counted once', async () => {
  const either = '<mc:AlternateContent><mc:Choice><xf/></mc:Choice><mc:Fallback><xf/></mc:Fallback></mc:AlternateContent>';
  const styles = `<s><numFmts><numFmt numFmtId="50" formatCode="0.0"/></numFmts><cellXfs>${either}<xf numFmtId="14"/><xf numFmtId="50"/></cellXfs></s>`;
  const rows = '<row><c s="1"><v>355691234567</v></c><c t="d"><v>2001-02-30</v></c><c s="2"><v>17</v></c></row>';
  expect(await read(book(rows, { 'xl/styles.xml': styles }))).toEqual({ S: [[{ error: '#VALUE!' }, { error: '#VALUE!' }, 17]] });
});

test('a short text does not keep a larger part of the sheet in memory', async () => {
  const zip = book(`<row>${`${text('abcdefghijklmnop')}<!--ā${' '.repeat(64_000)}-->`.repeat(400)}</row>`);
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  const held = (): number => (collect(), process.memoryUsage().heapUsed);
  const before = held();
  const sheets = await read(zip);
  expect(held() - before).toBeLessThan(20e6);
  expect(sheets['S']?.[0]).toHaveLength(400);
});

test('other work runs between rows that extend to the last column', async () => {
  const rows = Array.from({ length: 100 }, (_, index) => `<row><c r="XFD${String(index + 1)}"><v>1</v></c></row>`);
  let [inARow, most] = [0, 0];
  await read(book(rows.join('')), () => {
    most = Math.max(most, (inARow += 1));
    setImmediate(() => (inARow = 0));
  });
  expect(most).toBeLessThan(10);
});

test('reading a sheet is aborted after five minutes', async () => {
  const hourLater = performance.now() + 3_600_000;
  const reading = read(book(`<row>${text('x'.repeat(1_000))}</row>`.repeat(200)), () =>
    Object.assign(performance, { now: () => hourLater }),
  );
  await expect(reading.finally(() => Reflect.deleteProperty(performance, 'now'))).rejects.toMatchObject({ rule: 'xlsx-size' });
});

test.each([
  ['dd/mm/yyyy;@', true],
  ['[$-FC19]d mmmm yyyy "г."', true],
  ['yyyy年m月d日', true],
  ['[h]:mm:ss.00', true],
  ['General', false],
  ['Standard', false],
  ['0 "days"', false],
  ['[Red]0.00E+00', false],
  ['"yes";"yes";"no"', false],
])('the format %s shows a date: %s', (code, isDate) => {
  expect(isDateFormat(164, code)).toBe(isDate);
});

const twice = '<workbook><sheets><sheet name="S" r:id="a"/><sheet name="T" r:id="a"/></sheets></workbook>';
test.each([
  ['a text that is not there', '<row><c t="s"><v>3</v></c></row>', {}, 'xlsx'],
  ['a number that is none', '<row><c><v>yes</v></c></row>', {}, 'xlsx'],
  ['a format that is not there', '<row><c s="4"><v>1</v></c></row>', {}, 'xlsx'],
  ['a type that is unknown', '<row><c t="q"><v>1</v></c></row>', {}, 'xlsx'],
  ['a text in a cell for numbers', '<row><c><is><t>yes</t></is></c></row>', {}, 'xlsx'],
  ['a number in a cell for text', '<row><c t="inlineStr"><v>1</v></c></row>', {}, 'xlsx'],
  ['a value without its tag', '<row><c>5</c></row>', {}, 'xlsx'],
  ['two values in a cell', '<row><c><v>1</v><v>2</v></c></row>', {}, 'xlsx'],
  ['a row twice', '<row r="1"/><row r="1"/>', {}, 'xlsx'],
  ['a cell twice', '<row><c r="A1"/><c r="A1"/></row>', {}, 'xlsx'],
  ['a cell in another’s row', '<row r="1"><c r="A2"/></row>', {}, 'xlsx'],
  ['a cell in no row', '<c><v>1</v></c>', {}, 'xlsx'],
  ['an attribute without quotation marks', '<row><c r=B1 ><v>1</v></c></row>', {}, 'xlsx'],
  ['an entity of its own', `<row>${text('&mine;')}</row>`, {}, 'xlsx'],
  ['a document type', '', { 'xl/worksheets/a.xml': `<!DOCTYPE a>${sheet('')}` }, 'xlsx'],
  ['a sheet that ends early', '', { 'xl/worksheets/a.xml': '<worksheet><sheetData><row/>' }, 'xlsx'],
  ['broken UTF-8', '', { 'xl/worksheets/a.xml': Buffer.from(sheet(`<row>${text('ë')}</row>`), 'latin1') }, 'xlsx'],
  ['tags nested without end', '<a>'.repeat(100) + '</a>'.repeat(100), {}, 'xlsx'],
  ['one sheet under two names', '', { 'xl/workbook.xml': twice }, 'xlsx'],
  ['a comment without end', `<!--${'<a>'.repeat(300_000)}-->`, {}, 'xlsx-size'],
  ['a row without end', `<row>${text('x'.repeat(30_000)).repeat(40)}</row>`, {}, 'xlsx-size'],
  ['a row beyond the last', '<row r="1048577"/>', {}, 'xlsx-size'],
])('the workbook is rejected for %s', async (_what, rows, parts, rule) => {
  await expect(read(book(rows, parts))).rejects.toMatchObject({ rule });
});
