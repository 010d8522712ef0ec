import { randomUUID } from 'node:crypto';
import { link, open, rename, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';

/** The name of a file is on disk only when its folder is. */
export async function syncFolder(path: string): Promise<void> {
  const folder = await open(path, 'r');
  try {
    await folder.sync();
  } finally {
    await folder.close();
  }
}

/** On disk when it returns; a full disk or a power cut leaves all of it or nothing. EEXIST where there is one, unless it `replaces`. */
export async function writeWhole(file: string, text: string, { mode = 0o666, replaces = false }): Promise<void> {
  const aside = `${file}.${randomUUID()}.new`;
  try {
    await writeFile(aside, text, { mode, flag: 'wx', flush: true });
    await (replaces ? rename : link)(aside, file);
  } finally {
    await rm(aside, { force: true });
  }
  await syncFolder(dirname(file));
}
