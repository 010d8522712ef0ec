/** TypeScript compiled once and kept by content, with the source maps beside it: the workers of a test run share them. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { transformSync } from '@swc/core';

const FOLDER = fileURLToPath(new URL('../../node_modules/.cache/typescript/', import.meta.url));
const CONFIG = readFileSync(new URL('../../.swcrc', import.meta.url));

function placeOf(path) {
  const digest = createHash('sha256').update(CONFIG).update(path).update('\0').update(readFileSync(path)).digest('hex');
  return join(FOLDER, digest);
}

/** Whole or not at all: another worker may be reading. */
function write(file, text) {
  const aside = `${file}.${process.pid}`;
  writeFileSync(aside, text);
  renameSync(aside, file);
}

export function compiled(path) {
  const place = placeOf(path);
  if (existsSync(`${place}.js`)) return readFileSync(`${place}.js`, 'utf8');
  mkdirSync(FOLDER, { recursive: true });
  const { code, map } = transformSync(readFileSync(path, 'utf8'), { filename: path, sourceMaps: true });
  write(`${place}.map`, map);
  write(`${place}.js`, code);
  return code;
}

/** Where jest finds the source map of a stack's file. */
export const sourceMaps = {
  get: (file) => (file.startsWith('file:') && file.endsWith('.ts') ? `${placeOf(fileURLToPath(file))}.map` : undefined),
  [Symbol.iterator]: () => [][Symbol.iterator](),
};
