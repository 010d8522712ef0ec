import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const CONSOLE = 'apps/console/src';
const VOCABULARY = 'libs/contracts/src/vocabulary/strings';

/** Folders of strings by what they are called: beside the screens that show them, or where the pages of services find them too. */
const FOLDERS: ReadonlyMap<string, string> = new Map([
  ...readdirSync(CONSOLE, { recursive: true, encoding: 'utf8' })
    .filter((path) => basename(path) === 'strings')
    .map((path) => [basename(dirname(path)), join(CONSOLE, path)] as const),
  ...readdirSync(VOCABULARY).map((name) => [name, join(VOCABULARY, name)] as const),
  ['subject-export', 'apps/intake/src/privacy/subject-export/strings'],
]);
export const CATALOGUES = [...FOLDERS.keys()];

export const fileOf = (name: string, language: string): string => join(FOLDERS.get(name) ?? name, `${language}.json`);

export const catalogueOf = (name: string, language = 'en'): Readonly<Record<string, string>> =>
  JSON.parse(readFileSync(fileOf(name, language), 'utf8')) as Record<string, string>;
