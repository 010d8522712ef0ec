/** The console's bundle: built anew only when something that goes into it changed, compressed once for every browser. */
import { createHash } from 'node:crypto';
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress } from 'node:zlib';
import { replaceFile } from '../runtime/atomic-file.mjs';
import { forEachAtOnce, runToEnd } from '../runtime/processes.mjs';

const compress = promisify(brotliCompress);
const WORTH_IT = /\.(js|css|svg)$/;

function digestOf(root, sources) {
  const digest = createHash('sha256');
  for (const file of sources) digest.update(`${file}\0`).update(readFileSync(join(root, file)));
  return digest.digest('hex');
}

/** Puts the bundle of `sources` into the folder `to`, from `built` where that was made of the same. */
export async function buildConsole(root, sources, { built, to }) {
  const digest = digestOf(root, sources);
  const mark = join(built, '.sources');
  if (existsSync(mark) && readFileSync(mark, 'utf8') === digest) {
    cpSync(built, to, { recursive: true });
    return;
  }
  const vite = join(root, 'node_modules/vite/bin/vite.js');
  // Two starts of one clone may build at once, each into a folder of its own: Vite's lock would refuse the second.
  await runToEnd(process.execPath, [vite, 'build', 'apps/console', '--outDir', to, '--bypass-lock'], {
    cwd: root,
    env: { ...process.env, NODE_ENV: 'production' },
  });
  writeFileSync(join(to, '.sources'), digest);
}

/** Adds the compressed copies that are missing. Until a file has one, the gateway serves the file itself. */
export async function compressConsole(root, { atOnce = 4 } = {}) {
  const assets = join(root, 'dist/console/assets');
  const files = readdirSync(assets).map((name) => join(assets, name));
  const missing = files.filter((file) => WORTH_IT.test(file) && !existsSync(`${file}.br`));
  await forEachAtOnce(missing, atOnce, async (file) => replaceFile(`${file}.br`, await compress(readFileSync(file)), 0o666));
}
