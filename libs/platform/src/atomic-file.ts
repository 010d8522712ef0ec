import { randomUUID } from 'node:crypto';
import { link, open, rename, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';

/** Syncs a folder, because a file's name is on disk only once its folder is. */
export async function syncFolder(path: string): Promise<void> {
  const folder = await open(path, 'r');
  try {
    await folder.sync();
  } finally {
    await folder.close();
  }
}

/**
 * Writes a file atomically and durably, so that a full disk or a power cut leaves all of it or nothing. Throws EEXIST if the file exists,
 * unless `replaces` is set.
 */
export async function writeAtomically(file: string, text: string, { mode = 0o666, replaces = false }): Promise<void> {
  const temporary = `${file}.${randomUUID()}.new`;
  try {
    await writeFile(temporary, text, { mode, flag: 'wx', flush: true });
    await (replaces ? rename : link)(temporary, file);
  } finally {
    await rm(temporary, { force: true });
  }
  await syncFolder(dirname(file));
}
