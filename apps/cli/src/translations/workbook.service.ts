import { createReadStream, existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { isPersonLanguage, PERSON_LANGUAGES } from '@safeguard/contracts';
import type { PersonLanguage } from '@safeguard/contracts';
import { readTable, RefusedTable, writeTextSheets } from '@safeguard/uploads';
import type { TableRow, TextSheet } from '@safeguard/uploads';
import { textKey } from '@safeguard/values';
import { parse } from 'yaml';
import { readCatalogues, writeCorrections } from './catalogues.store.js';
import { checksumOf, correctionsIn } from './corrections.js';
import type { ReviewedRow } from './corrections.js';

const columnsIn = (language: string) => ({ Area: 28, Key: 28, English: 60, [`Translation (${language})`]: 60, Checksum: 12 });
const titlesIn = (language: string): string[] => Object.keys(columnsIn(language));

const INSTRUCTIONS: TextSheet = {
  name: 'Instructions',
  columns: { 'How to review': 120 },
  rows: [
    ['The translations are machine-made. Correct them in the Translation column of the sheet Texts, and change no other column.'],
    ['Keep each word in braces, such as {{name}} or {date}, exactly as in the English text. You may move it within the sentence.'],
    ['Keep buttons and labels about as short as the English, because they must fit a phone.'],
    ['Start with what the person reads: intake/rules/page-languages, intake/rules/referral-languages and console/cases/printouts.'],
    ['You may filter, sort or delete whole rows, and add a column for your notes. Only the sheet Texts is imported.'],
    ['Save the workbook as XLSX.'],
  ],
};

function termsSheet(): TextSheet {
  const terms = parse(readFileSync(new URL('./german-terms.yaml', import.meta.url), 'utf8')) as Record<string, string | string[]>;
  const rows = Object.entries(terms).map(([english, german]) => [english, german].flat());
  return { name: 'Terms', columns: { Term: 36, German: 44, Note: 70 }, rows };
}

/** Writes a language's texts beside the English ones, and returns their number. */
export async function exportTranslations(repository: string, language: string, file: string): Promise<number> {
  if (!isPersonLanguage(language)) throw new Error(`There are no texts in "${language}". Choose one of ${PERSON_LANGUAGES.join(', ')}.`);
  if (existsSync(file)) throw new Error(`${file} exists, and may hold corrections. Choose another name, or delete it.`);
  const rows = readCatalogues(repository, language).flatMap(({ area, english, translated }) =>
    Object.entries(english).map(([key, text]) => [area, key, text, translated[key] ?? '', checksumOf(translated[key] ?? '')]),
  );
  const terms = language === 'de' ? [termsSheet()] : [];
  writeFileSync(file, await writeTextSheets([{ name: 'Texts', columns: columnsIn(language), rows }, ...terms, INSTRUCTIONS]));
  return rows.length;
}

/** The position of each column, or -1, for the language that the titles name. */
function columnsOf(cells: readonly string[]) {
  const keys = cells.map(textKey);
  const languages = PERSON_LANGUAGES.filter((each) => keys.includes(textKey(`Translation (${each})`)));
  const titles = titlesIn(languages[0] ?? 'language code');
  const isRepeated = languages.length > 1 || titles.some((title) => keys.filter((key) => key === textKey(title)).length > 1);
  return { language: languages[0], titles, isRepeated, positions: titles.map((title) => keys.indexOf(textKey(title))) };
}

async function readRows(file: string): Promise<{ language: PersonLanguage; rows: ReviewedRow[] }> {
  const headerScore = (cells: readonly string[]): number => columnsOf(cells).positions.filter((at) => at !== -1).length;
  const table: TableRow[] = [];
  for await (const part of readTable(createReadStream(file), { format: 'xlsx', headerScore })) {
    if ('head' in part) table.push(part.head.header);
    if ('row' in part) table.push(part.row);
  }
  const [header, ...records] = table;
  const { language, titles, isRepeated, positions } = columnsOf(header?.cells ?? []);
  const missing = titles.filter((_, index) => positions[index] === -1);
  if (language === undefined || missing.length > 0)
    throw new Error(
      `These columns are missing: ${missing.join(', ')}. Restore their titles, or use a workbook from "translations export".`,
    );
  if (isRepeated) throw new Error(`A column appears twice. Keep one each of ${titles.join(', ')}, and rename or delete the other.`);
  const rows = records.map(({ number, cells }) => {
    const [area = '', key = '', english = '', translation = '', checksum = ''] = positions.map((at) => cells[at]);
    return { number, area: area.trim(), key: key.trim(), english, translation, checksum };
  });
  return { language, rows };
}

/** Writes a workbook's corrections into the source files, or none of them if a row is wrong. Returns their number by file. */
export async function importTranslations(repository: string, file: string): Promise<Map<string, number>> {
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) throw new Error(`There is no file ${file}. Check its name and folder.`);
  const { language, rows } = await readRows(file).catch((error: unknown) => {
    // CSV is not offered, because spreadsheets save it in encodings that lose letters.
    throw error instanceof RefusedTable ? new Error(`${file} cannot be read: ${error.detail.replace(' or CSV', '')}.`) : error;
  });
  const catalogues = readCatalogues(repository, language);
  const { corrections, problems } = correctionsIn(rows, catalogues);
  if (problems.length > 0) throw new Error([...problems, `Nothing was changed. Wrong rows: ${String(problems.length)}.`].join('\n'));
  const written = new Map<string, number>();
  for (const catalogue of catalogues) {
    const texts = corrections.get(catalogue.area);
    if (texts === undefined) continue;
    writeCorrections(catalogue, texts);
    written.set(catalogue.file, texts.size);
  }
  return written;
}
