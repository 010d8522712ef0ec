import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const CONSOLE = 'apps/console/src';
const VOCABULARY = 'libs/contracts/src/vocabulary/strings';

/** The translation folders by catalogue name. They are beside their screens, or in the contracts if server-rendered pages also use them. */
const FOLDERS: ReadonlyMap<string, string> = new Map([
  ...readdirSync(CONSOLE, { recursive: true, encoding: 'utf8' })
    .filter((path) => basename(path) === 'strings')
    .map((path) => [basename(dirname(path)), join(CONSOLE, path)] as const),
  ...readdirSync(VOCABULARY).map((name) => [name, join(VOCABULARY, name)] as const),
  ['pages', 'libs/pages/src/strings'],
  ['subject-export', 'apps/intake/src/privacy/subject-export/strings'],
  ...readdirSync('apps', { recursive: true, encoding: 'utf8' })
    .filter((path) => basename(path) === 'strings' && !/^console|subject-export/.test(path))
    .map((path) => [dirname(path), join('apps', path)] as const),
]);
export const CATALOGUES = [...FOLDERS.keys()];

export const fileOf = (name: string, language: string): string => join(FOLDERS.get(name) ?? name, `${language}.json`);

export const catalogueOf = (name: string, language = 'en'): Readonly<Record<string, string>> =>
  JSON.parse(readFileSync(fileOf(name, language), 'utf8')) as Record<string, string>;
