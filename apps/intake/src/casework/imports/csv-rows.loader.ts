import { LINE_ENDS } from '@safeguard/platform';
import { Readable } from 'node:stream';
import { CsvError, parse } from 'csv-parse';
import type { Options } from 'csv-parse';
import { parse as parseRecord } from 'csv-parse/sync';
import { decodeText } from './decode-text.loader.js';
import { RefusedFile } from './refused-file.js';

export const MAX_RECORD = 256 * 1024;
/** As wide as a spreadsheet gets. */
const MAX_CELLS = 16_384;
/** As long as a spreadsheet gets, which some programs write out to its last empty row. */
const MAX_LINES = 1_048_576;
/** Beyond one for each other row, as doubled line ends make: the parser is slow for a row that is not as wide as the first. */
const MAX_UNEVEN_BLANKS = 20_000;
const DELIMITERS = [',', ';', '\t'];

/** The cells of a row. `hasStrayQuote`: nobody knows where they were meant to begin and end. */
export type Cells = string[] & { readonly hasStrayQuote?: boolean };

function isWellQuoted(record: string, options: Options): boolean {
  try {
    parseRecord(record, options);
    return true;
  } catch {
    return false;
  }
}

/** The delimiter that the first line has most of, outside quotes. */
function delimiterOf(firstLine: string): string {
  const unquoted = firstLine.replace(/"[^"]*"/g, '');
  const counts = DELIMITERS.map((delimiter) => unquoted.split(delimiter).length);
  return DELIMITERS[counts.indexOf(Math.max(...counts))] ?? ',';
}

/** Reads ahead to the first line's end, then hands everything on. */
async function withFirstLine(text: AsyncGenerator<string>): Promise<{ firstLine: string; text: AsyncGenerator<string> }> {
  let head = '';
  while (!/[\r\n]/.test(head) && head.length < MAX_RECORD) {
    const next = await text.next();
    if (next.done === true) break;
    head += next.value;
  }
  return {
    firstLine: head.split(/[\r\n]/, 1)[0] ?? '',
    text: (async function* () {
      yield head;
      yield* text;
    })(),
  };
}

/** Records of a CSV file, one at a time: memory does not grow with the file. */
export async function* csvRows(bytes: AsyncIterable<Uint8Array>, charset: string): AsyncGenerator<Cells> {
  const { firstLine, text } = await withFirstLine(decodeText(bytes, charset));
  const options = {
    delimiter: delimiterOf(firstLine),
    record_delimiter: LINE_ENDS,
    relax_column_count: true,
    max_record_size: MAX_RECORD,
    // Delimiters do not count towards that size: those beyond the last cell become text, which does.
    ignore_last_delimiters: MAX_CELLS + 1,
    skip_empty_lines: false,
  };
  const parser = Readable.from(text).compose(parse({ ...options, relax_quotes: true, raw: true })) as AsyncIterable<{
    record: string[];
    raw: string;
  }>;
  let row = 0;
  let width: number | undefined;
  let unevenBlanks = 0;
  try {
    for await (const { record, raw } of parser) {
      if (record.length > MAX_CELLS) throw new RefusedFile('csv', `a record has more than ${String(MAX_CELLS)} cells`, row + 1);
      width ??= record.length;
      if (record.length !== width && record.every((cell) => cell.trim() === '')) unevenBlanks += 1;
      if (row >= MAX_LINES || unevenBlanks > MAX_UNEVEN_BLANKS + (row - unevenBlanks))
        throw new RefusedFile('rows', 'the file has too many empty rows', row + 1);
      const hasStrayQuote = record.some((cell) => cell.includes('"')) && !isWellQuoted(raw, options);
      if (hasStrayQuote && record.some((cell) => /[\r\n]/.test(cell)))
        throw new RefusedFile('csv', 'a record of several lines has a stray quotation mark: it may hold other rows', row + 1);
      row += 1;
      yield hasStrayQuote ? Object.assign(record, { hasStrayQuote }) : record;
    }
  } catch (error) {
    if (error instanceof CsvError) throw new RefusedFile('csv', csvDetail(error), row + 1, { cause: error });
    throw error;
  }
}

/** What is wrong, without the parser's message: it quotes the record. */
function csvDetail(error: CsvError): string {
  switch (error.code) {
    case 'CSV_QUOTE_NOT_CLOSED':
      return 'a quotation mark is not closed';
    case 'CSV_MAX_RECORD_SIZE':
      return `a record is larger than ${String(MAX_RECORD / 1024)} kB`;
    default:
      return 'the file is no readable CSV';
  }
}
