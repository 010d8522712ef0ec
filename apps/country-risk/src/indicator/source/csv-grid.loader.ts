import { charsetAt, LINE_ENDS } from '@safeguard/platform';
import { CsvError, parse } from 'csv-parse';
import { refused } from '../import-format.js';
import type { GridRow } from './source-row.js';
import { through } from './through.js';

/** The widest publisher's file at hand has 12 000 characters a line; events with all their sources have more. */
const LONGEST_LINE = 256 * 1024;
const MOST_COLUMNS = 5_000;
/** UCDP GED has about 400 000. */
const MOST_ROWS = 1_000_000;
/** Beyond one for each other row, as doubled line ends make. The publishers' files at hand have two. */
const MOST_BLANK_LINES = 1_000;
/** The parser works through all it is given before a row can be refused. */
const BYTES_AT_ONCE = 4_096;
const DELIMITERS = [',', ';', '\t', '|'];
const NEWLINE = 10;

/** Decoded strictly, so that a name with a broken letter is no other name; a line without end is refused before anything is built of it. */
async function* decoded(bytes: AsyncIterable<Uint8Array>, assumed: string): AsyncGenerator<string> {
  let charset = assumed;
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  let lines = 1;
  let length = 0;
  for await (const chunk of bytes) {
    let text: string;
    if (decoder === undefined) {
      charset = charsetAt(chunk, assumed);
      decoder = new TextDecoder(charset, { fatal: true });
    }
    try {
      text = decoder.decode(chunk, { stream: true });
    } catch {
      throw refused(`row ${String(lines + brokenLine(chunk, charset))}`, 'encoding', `is not ${charset}`);
    }
    for (const byte of chunk) {
      if (byte === NEWLINE) {
        lines += 1;
        length = 0;
      } else if ((length += 1) > LONGEST_LINE)
        throw refused(`row ${String(lines)}`, 'csv', `the line has more than ${String(LONGEST_LINE)} bytes`);
    }
    if (text !== '') yield text;
  }
  try {
    decoder?.decode();
  } catch {
    throw refused(`row ${String(lines)}`, 'encoding', `is not ${charset}`);
  }
}

/** Which line of a chunk cannot be decoded, counted from its first. */
function brokenLine(chunk: Uint8Array, charset: string): number {
  const lines: Uint8Array[] = [];
  for (let at = 0; at < chunk.length;) {
    const end = chunk.indexOf(NEWLINE, at);
    lines.push(chunk.subarray(at, end === -1 ? chunk.length : end));
    at = end === -1 ? chunk.length : end + 1;
  }
  // The first line may begin in the middle of a letter of the chunk before.
  const at = lines.findIndex((line, index) => {
    try {
      new TextDecoder(charset, { fatal: true }).decode(line);
      return false;
    } catch {
      return index > 0;
    }
  });
  return at === -1 ? 0 : at;
}

/** The delimiter that the first lines have most of, outside quotes. The comma loses a tie, since it may be a decimal mark. */
function delimiterOf(head: string): string {
  const lines = head.split(/\r?\n/, 20).map((line) => line.replace(/"[^"]*"/g, ''));
  const counts = DELIMITERS.map((delimiter) => lines.reduce((sum, line) => sum + line.split(delimiter).length - 1, 0));
  const most = Math.max(...counts);
  return most === 0 ? ',' : (DELIMITERS[counts.lastIndexOf(most)] ?? ',');
}

async function headOf(text: AsyncGenerator<string>): Promise<{ head: string; rest: AsyncGenerator<string> }> {
  let head = '';
  while (head.length < 65_536) {
    const next = await text.next();
    if (next.done === true) break;
    head += next.value;
  }
  const whole = head;
  return {
    head,
    rest: (async function* () {
      yield whole;
      yield* text;
    })(),
  };
}

async function* inPortions(texts: AsyncIterable<string>): AsyncGenerator<Buffer> {
  for await (const text of texts) {
    const bytes = Buffer.from(text);
    for (let at = 0; at < bytes.length; at += BYTES_AT_ONCE) yield bytes.subarray(at, at + BYTES_AT_ONCE);
  }
}

const DETAILS: Readonly<Record<string, string>> = {
  CSV_QUOTE_NOT_CLOSED: 'a quotation mark is not closed',
  CSV_MAX_RECORD_SIZE: `a row is larger than ${String(LONGEST_LINE)} characters`,
  INVALID_OPENING_QUOTE: 'a quotation mark stands inside a value that is not quoted',
  CSV_INVALID_CLOSING_QUOTE: 'a quotation mark stands inside a value that is not quoted',
};

const tooWide = (row: number): Error => refused(`row ${String(row)}`, 'columns', `has more than ${String(MOST_COLUMNS)} columns`);

/** Rows of a table in text, whatever separates its columns; one at a time, so that memory does not grow with the file. */
export async function* csvGrid(bytes: AsyncIterable<Uint8Array>, charset: string): AsyncGenerator<GridRow> {
  const { head, rest } = await headOf(decoded(bytes, charset));
  const parser = parse({
    delimiter: delimiterOf(head),
    record_delimiter: LINE_ENDS,
    bom: true,
    relax_column_count: true,
    max_record_size: LONGEST_LINE,
    // Empty cells have no size: beyond this many, delimiters are text, which has.
    ignore_last_delimiters: MOST_COLUMNS + 1,
    skip_empty_lines: false,
  });
  let number = 0;
  let width: number | undefined;
  let blank = 0;
  try {
    for await (const cells of through<Buffer, string[]>(inPortions(rest), parser)) {
      number += 1;
      if (cells.length > MOST_COLUMNS) throw tooWide(number);
      if (number > MOST_ROWS) throw refused(`row ${String(number)}`, 'rows', `a table has at most ${String(MOST_ROWS)} rows`);
      // For each row that is not as wide as the first the parser builds an error, which costs more than reading a full row.
      width ??= cells.length;
      if (cells.length !== width && cells.every((cell) => cell.trim() === '')) blank += 1;
      if (blank > MOST_BLANK_LINES + (number - blank))
        throw refused(`row ${String(number)}`, 'rows', `blank lines outnumber the rows by more than ${String(MOST_BLANK_LINES)}`);
      yield { number, cells };
    }
  } catch (error) {
    if (error instanceof CsvError) {
      const { records = number, index = 0 } = error as { records?: number; index?: number };
      if (index === MOST_COLUMNS) throw tooWide(records + 1);
      throw refused(`row ${String(records + 1)}`, 'csv', DETAILS[error.code] ?? 'the file is no CSV');
    }
    throw error;
  }
}
