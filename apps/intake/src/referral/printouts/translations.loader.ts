import { createReadStream, existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { decodeText } from '@safeguard/uploads';
import { FaultyTranslation, parseTranslation } from './translation.js';
import type { Translation, Translations } from './translation.js';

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

async function readTranslation(folder: string, name: string): Promise<Translation> {
  const file = join(folder, name);
  const language = languageOf(file, name);
  // Nobody at the installation may be able to read the language and notice a wrong guess, so only Unicode is accepted.
  const yaml = await text(decodeText(createReadStream(file), { encoding: 'utf-8' })).catch((error: unknown) => {
    const { code } = error as NodeJS.ErrnoException;
    throw new FaultyTranslation(file, [code?.startsWith('E') === true ? `it cannot be read (${code})` : 'save it as UTF-8']);
  });
  return parseTranslation(file, language, yaml);
}

async function translationsIn(folder: string): Promise<Translation[]> {
  const names = await readdir(folder);
  const found: Translation[] = [];
  for (const name of names.filter((each) => !IGNORED.test(each)).sort()) {
    const translation = await readTranslation(folder, name);
    if (found.some(({ language }) => language === translation.language))
      throw new FaultyTranslation(join(folder, name), [`another file in the folder is also for "${translation.language}": keep one`]);
    found.push(translation);
  }
  return found;
}

/** The shipped translations and those in `<referralFolder>/languages`. An installation's file replaces the shipped one of its language. */
export async function loadTranslations(referralFolder: string | undefined): Promise<Translations> {
  const own = referralFolder === undefined ? [] : [join(referralFolder, 'languages')].filter((folder) => existsSync(folder));
  const all = (await Promise.all([SHIPPED, ...own].map(translationsIn))).flat();
  return new Map(all.map((translation) => [translation.language, translation]));
}
