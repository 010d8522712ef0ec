import { readdirSync } from 'node:fs';

/** The files in these folders whose path matches, relative to the repository. */
export const filesIn = (folders: readonly string[], pattern: RegExp): string[] =>
  folders
    .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => `${folder}/${name}`))
    .filter((file) => pattern.test(file) && !file.includes('/node_modules/'))
    .sort();
