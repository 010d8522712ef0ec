import { parse } from 'csv-parse/sync';
import { damagesOf } from '../../../../test/damages.js';
import { readAs, readSheetsAs, refusalOf } from '../../../../test/read-source.js';
import { csvOf, SAMPLE_TABLES } from '../../../../test/sample-files.js';

/** The minimum number of damaged variants per source. Fewer would not show that an importer is hard to deceive. */
const AT_LEAST = 50;

describe.each(SAMPLE_TABLES.map((sample) => [sample.source, sample] as const))('%s', (source, sample) => {
  test("reads the table in the publisher's format", async () => {
    const read = await readAs(source, Buffer.from(csvOf(sample.header, sample.rows)), sample.given);
    expect(read.rowsRead).toBe(sample.rows.length);
    expect(read.values.length + read.flags.length).toBeGreaterThan(0);
  });

  test('reads the same values with other line endings and in UTF-16', async () => {
    const text = csvOf(sample.header, sample.rows).replace(/\r?\n/, '\r\n');
    const plain = await readAs(source, Buffer.from(text.replaceAll('\r\n', '\n')), sample.given);
    expect(await readAs(source, Buffer.from(text), sample.given)).toEqual(plain);
    expect(await readAs(source, Buffer.from(`\uFEFF${text}`, 'utf-16le'), sample.given)).toEqual(plain);
    expect(await readAs(source, Buffer.from(text, 'utf-16le'), { ...sample.given, encoding: 'utf-16le' })).toEqual(plain);
  });

  test('every damaged variant is rejected with the damaged row and column', async () => {
    const damages = damagesOf(sample);
    expect(damages.length).toBeGreaterThanOrEqual(AT_LEAST);
    const wrong: string[] = [];
    for (const { title, bytes, names } of damages) {
      try {
        const problems = await refusalOf(readAs(source, bytes(), sample.given));
        const pointers = problems.map(({ pointer }) => pointer);
        const row = names?.row === undefined ? '' : `row ${String(names.row)}`;
        const named = pointers.some((pointer) => new RegExp(`${row}(?!\\d)`).test(pointer) && pointer.includes(names?.column ?? ''));
        if (!named || problems.some(({ pointer, detail }) => pointer === '' || detail === ''))
          wrong.push(`${title}: names ${pointers.slice(0, 3).join(' | ')}`);
      } catch (error) {
        wrong.push(`${title}: ${error instanceof Error ? error.message : 'failed'}`);
      }
    }
    expect(wrong).toEqual([]);
  });
});

test('rejects a damaged workbook of governance indicators, naming the row', async () => {
  const sample = SAMPLE_TABLES.find(({ source }) => source === 'wgi')!;
  const sheetsOf = (table: Buffer) => new Map([['data', parse(table, { relax_column_count: true })]]);
  const good = await readSheetsAs('wgi', sheetsOf(Buffer.from(csvOf(sample.header, sample.rows))), sample.given);
  expect(good.rowsRead).toBe(sample.rows.length);
  // A workbook row may be shorter than the header, because empty cells are not stored.
  const ofCells = damagesOf(sample).filter(
    ({ title }) => /column|header|cell|row|total| is "/.test(title) && !/truncated|nothing else|thousand|too few/.test(title),
  );
  expect(ofCells.length).toBeGreaterThanOrEqual(AT_LEAST);
  const wrong: string[] = [];
  for (const { title, bytes, names } of ofCells) {
    try {
      const problems = await refusalOf(readSheetsAs('wgi', sheetsOf(bytes()), sample.given));
      const row = names?.row === undefined ? '' : `[^\\d]${String(names.row)}(?!\\d)`;
      if (!problems.some(({ pointer }) => new RegExp(row).test(pointer)))
        wrong.push(`${title}: names ${problems.map(({ pointer }) => pointer).slice(0, 3).join(' | ')}`); // prettier-ignore
    } catch (error) {
      wrong.push(`${title}: ${error instanceof Error ? error.message : 'failed'}`);
    }
  }
  expect(wrong).toEqual([]);
});

test("a suppressed small number does not remove its row's refugees from the country's sum", async () => {
  const rows = ['Year,Country of Origin ISO,Refugees,Asylum-seekers', '2025,SDN,900000,-', '2025,SDN,40,10', '2025,MLI,-,-'];
  const read = await readAs('unhcr-figures', Buffer.from(rows.join('\n')), { edition: 'by country of asylum' });
  expect(read).toMatchObject({ missing: 1, values: [{ country: 'SD', value: 90.005 }] });
});

test('accepts a disaster whose name ends in a word and a year', async () => {
  const rows = ['id,name,status,glide,country-iso3,date-event', '1,Floods - Sep 2026,alert,,mli,', '2,Bird Flu 2026,alert,,ner,2026-03-01'];
  expect((await readAs('reliefweb', Buffer.from(rows.join('\n')), { edition: 'list', asOf: '2026-10-01' })).flags).toHaveLength(2);
});
