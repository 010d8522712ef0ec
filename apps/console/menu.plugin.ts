import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import type { Plugin } from 'vite';

const SRC = join(import.meta.dirname, 'src');
const OF_FRAME = /\/src\/shared\/app\/strings\/\w+\.json$/;

/** What each folder calls its screens in that language, as `folder/key`. Tasks are screens too: the worklist names them. */
function entriesIn(language: string): [string, string][] {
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

/** The menu names screens whose catalogues are fetched only when somebody goes there: their names come with the words of the frame. */
export const menu: Plugin = {
  name: 'menu',
  enforce: 'pre',
  transform: (code, id) =>
    OF_FRAME.test(id)
      ? { code: JSON.stringify({ ...(JSON.parse(code) as object), ...Object.fromEntries(entriesIn(basename(id))) }), map: null }
      : undefined,
};
