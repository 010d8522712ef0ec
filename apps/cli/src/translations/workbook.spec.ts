import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { readTable, writeWorkbook } from '@safeguard/uploads';
import { parse } from 'yaml';
import { readCatalogues } from './catalogues.store.js';
import { exportTranslations, importTranslations } from './workbook.service.js';

const CARD = 'apps/console/src/cases/card/strings';
const PAGE = 'apps/intake/rules/page-languages';
const [KEY, ENGLISH, TRANSLATION] = [1, 2, 3];

let root: string;
let header: string[];
let rows: string[][];

async function sheetOf(file: string, sheet = 'Texts'): Promise<string[][]> {
  const found: string[][] = [];
  for await (const part of readTable(Readable.from([readFileSync(file)]), { format: 'xlsx', sheet, headerRow: 1, headerScore: () => 0 }))
    if ('head' in part || 'row' in part) found.push([...('head' in part ? part.head.header : part.row).cells]);
  return found;
}
const contents = () => [`${CARD}/fr.json`, `${PAGE}/fr.yaml`].map((file) => readFileSync(join(root, file), 'utf8'));
const rowOf = (key: string) => rows.find((row) => row[KEY] === key)!;
const numberOf = (key: string) => rows.indexOf(rowOf(key)) + 2;
async function imported() {
  writeFileSync(join(root, 'reviewed.xlsx'), await writeWorkbook(header, rows));
  return [...(await importTranslations(root, join(root, 'reviewed.xlsx'))).values()];
}
function changeInSource(language: string, key: string, text: string) {
  const file = join(root, CARD, `${language}.json`);
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), [key]: text }));
}

beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'translations-'));
  mkdirSync(join(root, 'libs'));
  for (const folder of [CARD, PAGE]) cpSync(folder, join(root, folder), { recursive: true });
  await exportTranslations(root, 'fr', join(root, 'fr.xlsx'));
  [header = [], ...rows] = await sheetOf(join(root, 'fr.xlsx'));
});
afterEach(() => rmSync(root, { recursive: true }));

test("all of the project's texts survive the export, so an unchanged workbook changes no file", async () => {
  for (const top of ['apps', 'libs'])
    cpSync(top, join(root, top), { recursive: true, filter: (path) => !path.includes('.') || /\/(en|ar)\.(json|yaml)$/.test(path) });
  const count = await exportTranslations(root, 'ar', join(root, 'ar.xlsx'));
  expect(count).toBeGreaterThan(5_000);
  expect(await sheetOf(join(root, 'ar.xlsx'))).toHaveLength(count + 1);
  expect(await importTranslations(root, join(root, 'ar.xlsx'))).toEqual(new Map());
  const areas = readCatalogues(root, 'ar').map(({ area }) => area);
  expect(new Set(areas).size).toBe(areas.length);
});

test('corrections change only their own entries in JSON and YAML, and a second import changes nothing', async () => {
  const [json = '', yaml = ''] = contents();
  const long = `# Dernier jour : « {date} ».\n${'Répondez vite. '.repeat(12).trim()}`;
  rowOf('cancelled')[TRANSLATION] = ' {{when}} : annule\u0301e ';
  rowOf('status.object-until')[TRANSLATION] = long;
  rowOf('complaint.handled')[TRANSLATION] = 'no';
  rows.reverse();
  expect(await imported()).toEqual([1, 2]);
  const [newJson = '', newYaml = ''] = contents();
  expect(newJson).toBe(json.replace(JSON.parse(json).cancelled, '{{when}} : annulée'));
  expect(parse(newYaml)).toEqual({ ...parse(yaml), 'status.object-until': long, 'complaint.handled': 'no' });
  expect(newYaml.startsWith(yaml.slice(0, yaml.indexOf('status.object-until')))).toBe(true);
  expect(await imported()).toEqual([]);
});

test('each wrong row is named with its cause and fix, and no correction is written', async () => {
  const wrong: [string, string, string][] = [
    ['cancelled', 'Annulée : {{quand}}', 'lacks {{when}}, and has {{quand}} instead. Copy it'],
    ['status.object-until', 'Le {{date}}', 'lacks {date}, and has {{date}} instead'],
    ['limit', '{count} ou {count}', 'has {count} more often than the English text. Remove it'],
    ['back', 'Retour }', 'has } more often'],
    ['done', ' ', 'is empty. Enter a text'],
    ['print', '#NAME?', 'not as a formula'],
    ['exit', 'x'.repeat(4_001), 'more than 4000 characters. Shorten it'],
    ['issue', 'Remettre', 'The English text differs from the current one. Export a new workbook'],
    ['issued', 'Remises', 'was changed after this workbook was exported'],
  ];
  for (const [key, text] of wrong) rowOf(key)[TRANSLATION] = text;
  rowOf('traveller')[TRANSLATION] = 'Pour qui donc';
  rows.push(rowOf('traveller').with(TRANSLATION, 'Pour elle'), rowOf('traveller').with(KEY, 'no-such-key'));
  changeInSource('en', 'issue', 'Hand over a card');
  changeInSource('fr', 'issued', 'Un texte plus récent');
  const before = contents();
  const lines = (await imported().then(String, (error: unknown) => (error as Error).message)).split('\n');
  const lineOf = (number: number) => lines.find((line) => line.startsWith(`Row ${number} `)) ?? lines.join();
  for (const [key, , cause] of wrong) expect(lineOf(numberOf(key))).toContain(cause);
  expect(lineOf(rows.length)).toContain(`Row ${numberOf('traveller')} corrects the same text differently`);
  expect(lineOf(rows.length + 1)).toContain('No text has this area and key');
  expect(lines.at(-1)).toBe('Nothing was changed. Wrong rows: 11.');
  expect(contents()).toEqual(before);
});

test('the untouched rows of an old workbook do not undo newer texts', async () => {
  changeInSource('fr', 'issued', 'Un texte plus récent');
  rows.push(rowOf('done').with(KEY, 'deleted-since'));
  rowOf('done')[TRANSLATION] = 'Fini';
  expect(await imported()).toEqual([1]);
  expect(JSON.parse(contents()[0]!)).toMatchObject({ issued: 'Un texte plus récent', done: 'Fini' });
});

test('the German workbook lists the legal terms', async () => {
  await exportTranslations(root, 'de', join(root, 'de.xlsx'));
  expect(await sheetOf(join(root, 'de.xlsx'), 'Terms')).toContainEqual(['objection', 'Einwand', 'Not the statutory Widerspruch.']);
});

test('a wrong language, file or column is refused with its fix', async () => {
  const file = join(root, 'fr.xlsx');
  await expect(exportTranslations(root, 'xx', file)).rejects.toThrow('Choose one of en,');
  await expect(exportTranslations(root, 'fr', file)).rejects.toThrow('may hold corrections');
  await expect(importTranslations(join(root, 'libs'), file)).rejects.toThrow('--repository');
  await expect(importTranslations(root, root)).rejects.toThrow('There is no file');
  await expect(importTranslations(root, join(root, CARD, 'fr.json'))).rejects.toThrow('cannot be read');
  header.push('Translation (fr)');
  await expect(imported()).rejects.toThrow('A column appears twice');
  header = header.slice(0, -1).with(ENGLISH, 'Anglais');
  await expect(imported()).rejects.toThrow('These columns are missing: English.');
});
