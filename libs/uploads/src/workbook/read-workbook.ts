import { posix } from 'node:path';
import { Turns } from '@safeguard/platform';
import type { ZipEntry } from '../zip-entries.js';
import { plainText } from './cell-value.js';
import type { SheetCell } from './cell-value.js';
import { RefusedWorkbook, tooLarge, unreadable } from './refused-workbook.js';
import { readDateStyles, readTexts } from './shared-parts.js';
import { sheetRows } from './sheet-rows.js';
import { parseWhole } from './xml-part.js';

export interface Sheet {
  readonly name: string;
  readonly isHidden: boolean;
  /** How many the workbook has. */
  readonly of: number;
  /** To be read before the next sheet is asked for. */
  readonly rows: AsyncGenerator<SheetCell[]>;
}

const MEGABYTE = 1024 * 1024;
/** Unpacked, in bytes. Texts are held while the workbook is read; a sheet is not. */
const MOST = { texts: 32 * MEGABYTE, sheet: 256 * MEGABYTE, other: 4 * MEGABYTE };
const MOST_SHEETS = 500;

const readers = new Turns('Other workbooks are being read. Try again later.');

function partNamed(entries: readonly ZipEntry[], name: string, most: number): ZipEntry {
  const [part, twin] = entries.filter((entry) => entry.name === name);
  if (part === undefined || twin !== undefined) throw unreadable('a part of it is missing, or there twice');
  if (part.size > most) throw tooLarge(`a part of the workbook unpacks to more than ${String(most / MEGABYTE)} MB`);
  return part;
}

/** The other parts, by the id under which the workbook knows them. */
async function readLinks(zip: Buffer, part: ZipEntry): Promise<Map<string | undefined, { kind: string; path: string }>> {
  const links = new Map<string | undefined, { kind: string; path: string }>();
  await parseWhole(zip, part, {
    open(name, attribute) {
      if (name !== 'Relationship') return;
      const path = posix.resolve('/xl', attribute('Target') ?? '').slice(1);
      links.set(attribute('Id'), { kind: posix.basename(attribute('Type') ?? ''), path });
    },
  });
  return links;
}

async function readContents(zip: Buffer, part: ZipEntry) {
  const sheets: { name: string; id: string | undefined; isHidden: boolean }[] = [];
  let epoch: string | undefined;
  await parseWhole(zip, part, {
    open(name, attribute) {
      if (name === 'workbookPr') epoch ??= attribute('date1904');
      if (name === 'sheet')
        sheets.push({
          name: plainText(attribute('name') ?? ''),
          id: attribute('id'),
          isHidden: (attribute('state') ?? 'visible') !== 'visible',
        });
    },
  });
  if (sheets.length > MOST_SHEETS) throw tooLarge('the workbook has too many sheets');
  // The console hands out refused rows by a reader that knows Excel's `1` alone: after LibreOffice's `true` everybody would be four years older.
  if (!['0', '1', 'false'].includes(epoch ?? '0'))
    throw new RefusedWorkbook('xlsx', 'the workbook counts days from 1904 in a way that is not read: send it as CSV');
  return { sheets, countsFrom1904: epoch === '1' };
}

/**
 * The sheets of an XLSX workbook in their order. Rows are unpacked as they are asked for; memory holds the archive and the table of its
 * texts, and so one workbook is read at a time. Throws `RefusedWorkbook`, and `service-unavailable` 503 where others wait too long.
 */
export async function* readWorkbook(zip: Buffer, entries: readonly ZipEntry[]): AsyncGenerator<Sheet> {
  const endTurn = await readers.take();
  try {
    const { sheets, countsFrom1904 } = await readContents(zip, partNamed(entries, 'xl/workbook.xml', MOST.other));
    const links = await readLinks(zip, partNamed(entries, 'xl/_rels/workbook.xml.rels', MOST.other));
    const sharedPart = async <T>(kind: string, most: number, read: (zip: Buffer, part: ZipEntry) => Promise<T[]>): Promise<T[]> => {
      const path = [...links.values()].find((link) => link.kind === kind)?.path ?? `xl/${kind}.xml`;
      return entries.some(({ name }) => name === path) ? read(zip, partNamed(entries, path, most)) : [];
    };
    const texts = await sharedPart('sharedStrings', MOST.texts, readTexts);
    const shared = { texts, dateStyles: await sharedPart('styles', MOST.other, readDateStyles), countsFrom1904 };
    const tables = sheets.filter(({ id }) => links.get(id)?.kind !== 'chartsheet');
    const paths = tables.map(({ id }) => links.get(id)?.path ?? '');
    if (new Set(paths).size < paths.length) throw unreadable('two of its sheets are the same');
    for (const [index, { name, isHidden }] of tables.entries())
      yield { name, isHidden, of: tables.length, rows: sheetRows(zip, partNamed(entries, paths[index] ?? '', MOST.sheet), shared) };
  } finally {
    endTurn();
  }
}
