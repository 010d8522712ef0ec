/** Files that a full disk or a power cut leaves whole or not at all. Needed before the build: services have the same in libs/platform. */
import { randomUUID } from 'node:crypto';
import { closeSync, fsyncSync, linkSync, openSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

function putWhole(file, content, mode, put) {
  const aside = `${file}.${randomUUID()}.new`;
  try {
    writeFileSync(aside, content, { mode, flag: 'wx', flush: true });
    put(aside, file);
  } finally {
    rmSync(aside, { force: true });
  }
  // The name is on disk only when its folder is.
  const folder = openSync(dirname(file), 'r');
  try {
    fsyncSync(folder);
  } finally {
    closeSync(folder);
  }
}

/** EEXIST where there is one already. */
export const createFile = (file, content, mode = 0o600) => putWhole(file, content, mode, linkSync);
export const replaceFile = (file, content, mode = 0o600) => putWhole(file, content, mode, renameSync);

/** Makes it when it is missing. Not even an empty one is replaced: something may have been sealed with what it held. */
export function makeKey(file, newKey, mode = 0o600) {
  const there = statSync(file, { throwIfNoEntry: false });
  if (there === undefined) createFile(file, newKey(), mode);
  else if (there.isFile() && there.size === 0)
    throw new Error(`${file} is empty. Restore it from your backup; delete it only if it was never in use.`);
}
