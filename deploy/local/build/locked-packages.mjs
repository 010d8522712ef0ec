/**
 * `npm ci`, in less than half its time. The lock file names no registry, so npm would first read the list of all versions of each of a
 * thousand packages, only to learn an address that follows from name and version. It checks each package by its locked digest either way.
 */
import { copyFileSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runToEnd } from '../runtime/processes.mjs';

const CLEAN_INSTALL = ['ci', '--no-audit', '--no-fund', '--include=dev'];

function npm(cwd, args, killSignal) {
  const script = process.env.npm_execpath;
  return script?.endsWith('.js')
    ? runToEnd(process.execPath, [script, ...args], { cwd, killSignal })
    : runToEnd('npm', args, { cwd, killSignal });
}

function withAddresses(lock, registry) {
  const packages = Object.entries(lock.packages).map(([path, entry]) => {
    if (!entry.integrity || entry.resolved) return [path, entry];
    const name = entry.name ?? path.split('node_modules/').at(-1);
    return [path, { ...entry, resolved: `${registry}/${name}/-/${name.split('/').at(-1)}-${entry.version}.tgz` }];
  });
  return { ...lock, packages: Object.fromEntries(packages) };
}

/** In a folder aside, so that the addresses of this machine never get into the clone's lock file. */
async function installByAddresses(root) {
  const registry = /^https?:\/\/\S+?(?=\/?$)/m.exec(await npm(root, ['config', 'get', 'registry']))[0];
  const lock = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'));
  const aside = join(root, '.cache/installing');
  rmSync(aside, { recursive: true, force: true }); // of an interrupted try
  mkdirSync(aside, { recursive: true });
  try {
    for (const file of ['package.json', '.npmrc']) if (existsSync(join(root, file))) copyFileSync(join(root, file), join(aside, file));
    writeFileSync(join(aside, 'package-lock.json'), JSON.stringify(withAddresses(lock, registry)));
    await npm(aside, CLEAN_INSTALL, 'SIGKILL'); // asked politely, it unpacks everything first; nothing here is worth waiting for
    rmSync(join(root, 'node_modules'), { recursive: true, force: true });
    renameSync(join(aside, 'node_modules'), join(root, 'node_modules'));
  } finally {
    rmSync(aside, { recursive: true, force: true });
  }
}

/** Replaces `node_modules` by what is locked. Throws what a plain `npm ci` says, when that fails too. */
export async function installLockedPackages(root) {
  try {
    await installByAddresses(root);
  } catch (error) {
    // Somebody ended it: they want no other try. Else this registry may keep its packages at other addresses.
    if (error.signal) throw error;
    await npm(root, CLEAN_INSTALL);
  }
}
