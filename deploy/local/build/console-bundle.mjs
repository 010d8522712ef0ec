/** The console's bundle: built anew only when something that goes into it changed, compressed once for every browser. */
import { createHash } from 'node:crypto';
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress } from 'node:zlib';
import { runToEnd } from '../runtime/processes.mjs';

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
  const files = readdirSync(join(to, 'assets')).filter((name) => WORTH_IT.test(name));
  await Promise.all(
    files.map(async (name) => {
      const file = join(to, 'assets', name);
      writeFileSync(`${file}.br`, await compress(readFileSync(file)));
    }),
  );
  writeFileSync(join(to, '.sources'), digest);
}
