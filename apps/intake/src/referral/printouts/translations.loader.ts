import { createReadStream, existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { decodeText } from '@safeguard/uploads';
import { refuseLargeFile } from '../mechanism/installation.loader.js';
import { FaultyTranslation, parseTranslation, PRINTOUTS } from './translation.js';
import type { Template, Translation, Translations } from './translation.js';

const SHIPPED = fileURLToPath(new URL('../../../rules/referral-languages', import.meta.url));
export const TEMPLATE_FILE = join(SHIPPED, 'en.yaml');

/** Hidden files, editors' backups and notes beside the translations. */
const IGNORED = /^[.~#]|~$|\.(md|bak)$|^(readme(\.txt)?|thumbs\.db|desktop\.ini)$/i;

function languageOf(file: string, name: string): string {
  const [, code = ''] = /^([a-z]{2,3}(?:[-_][a-z\d]{2,8})*)\.ya?ml$/i.exec(name) ?? [];
  try {
    return new Intl.Locale(code.replaceAll('_', '-')).baseName;
  } catch {
    throw new FaultyTranslation(file, ['name it after its language code, such as am.yaml or fa-AF.yaml']);
  }
}

async function readTranslation<Key extends string>(template: Template<Key>, folder: string, name: string): Promise<Translation<Key>> {
  const file = join(folder, name);
  const language = languageOf(file, name);
  refuseLargeFile(file);
  const yaml = await text(decodeText(createReadStream(file))).catch((error: unknown) => {
    const { code } = error as NodeJS.ErrnoException;
    throw new FaultyTranslation(file, [code?.startsWith('E') === true ? `it cannot be read (${code})` : 'save it as UTF-8']);
  });
  return parseTranslation(template, file, language, yaml);
}

async function translationsIn<Key extends string>(template: Template<Key>, folder: string): Promise<Translation<Key>[]> {
  const names = await readdir(folder);
  const found: Translation<Key>[] = [];
  for (const name of names.filter((each) => !IGNORED.test(each)).sort()) {
    const translation = await readTranslation(template, folder, name);
    if (found.some(({ language }) => language === translation.language))
      throw new FaultyTranslation(join(folder, name), [`another file in the folder is also for "${translation.language}": keep one`]);
    found.push(translation);
  }
  return found;
}

/**
 * Loads the shipped and the installation's translation files, by language. An installation's file replaces the shipped file for the same
 * language.
 */
export async function loadLanguageFiles<Key extends string>(
  template: Template<Key>,
  shipped: string,
  own: string | undefined,
): Promise<ReadonlyMap<string, Translation<Key>>> {
  const folders = own !== undefined && existsSync(own) ? [shipped, own] : [shipped];
  const all = (await Promise.all(folders.map((folder) => translationsIn(template, folder)))).flat();
  return new Map(all.map((translation) => [translation.language, translation]));
}

/** An installation's own translations are in `<referralFolder>/languages`. */
export const loadTranslations = (referralFolder: string | undefined): Promise<Translations> =>
  loadLanguageFiles(PRINTOUTS, SHIPPED, referralFolder === undefined ? undefined : join(referralFolder, 'languages'));
