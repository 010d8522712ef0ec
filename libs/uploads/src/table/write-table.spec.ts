import { Readable } from 'node:stream';
import { strFromU8, unzipSync } from 'fflate';
import { readTable } from './read-table.js';
import { writeCsv, writeWorkbook } from './write-table.js';

const HEADER = ['a', 'b', 'c', 'd', 'e', 'f'];
const ROW = ['=1+1', '+355 4', "'-x", '@home', 'Zoë;=2', '007'];

async function rowsOf(file: Buffer): Promise<unknown[]> {
  const rows = [];
  for await (const part of readTable(Readable.from([file]), { format: 'csv', headerScore: (cells) => Number(cells[1] === 'b') }))
    if ('row' in part) rows.push(part.row.cells);
  return rows;
}

test('CSV has a byte order mark and no formula, and reads back unchanged', async () => {
  const text = writeCsv([HEADER, ROW]);
  expect(text).toBe(`\ufeffa,b,c,d,e,f\r\n"'=1+1","'+355 4","''-x","'@home","Zoë;=2",007\r\n`);
  expect(await rowsOf(Buffer.from(text))).toEqual([ROW]);
});

test('a workbook stores text as text', async () => {
  const file = await writeWorkbook(HEADER, [ROW]);
  expect(strFromU8(unzipSync(file)['xl/worksheets/sheet1.xml']!)).not.toContain('<f>');
  expect(await rowsOf(file)).toEqual([ROW]);
});
