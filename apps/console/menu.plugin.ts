import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import type { Plugin } from 'vite';

const SRC = join(import.meta.dirname, 'src');
const APP_STRINGS_FILE = /\/src\/shared\/app\/strings\/\w+\.json$/;

/** Collects each folder's screen names in one language, keyed `folder/key`. Includes task names, because the worklist shows them. */
function screenNamesIn(language: string): [string, string][] {
  return readdirSync(SRC, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith(join('strings', language)))
    .sort()
    .flatMap((file) => {
      const [, folder = ''] = file.split(sep);
      if (folder === 'app') return [];
      const words = Object.entries(JSON.parse(readFileSync(join(SRC, file), 'utf8')) as Record<string, string>);
      return words.flatMap(([key, text]): [string, string][] =>
        /^menu\b/.test(key) || (folder === 'tasks' && /^task\.[a-z-]+$/.test(key)) ? [[`${folder}/${key}`, text]] : [],
      );
    });
}

/** Copies screen names into the app shell's translations, because the menu shows them before the screens' own catalogues are loaded. */
export const menu: Plugin = {
  name: 'menu',
  enforce: 'pre',
  transform: (code, id) =>
    APP_STRINGS_FILE.test(id)
      ? { code: JSON.stringify({ ...(JSON.parse(code) as object), ...Object.fromEntries(screenNamesIn(basename(id))) }), map: null }
      : undefined,
};
