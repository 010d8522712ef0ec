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

/** The clone's `package.json` with the development dependencies of `lock`, which may be fewer. */
function manifestFor(root, lock) {
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  return { ...manifest, devDependencies: lock.packages[''].devDependencies };
}

/** In a folder aside, so that the addresses of this machine never get into the clone's lock file, and a running system keeps its packages. */
async function installAside(root, lock) {
  const aside = join(root, '.cache/installing');
  rmSync(aside, { recursive: true, force: true }); // of an interrupted try
  mkdirSync(aside, { recursive: true });
  try {
    if (existsSync(join(root, '.npmrc'))) copyFileSync(join(root, '.npmrc'), join(aside, '.npmrc'));
    writeFileSync(join(aside, 'package.json'), JSON.stringify(manifestFor(root, lock)));
    writeFileSync(join(aside, 'package-lock.json'), JSON.stringify(lock));
    await npm(aside, CLEAN_INSTALL, 'SIGKILL'); // asked politely, it unpacks everything first; nothing here is worth waiting for
    if (existsSync(join(root, 'node_modules'))) renameSync(join(root, 'node_modules'), join(aside, 'replaced'));
    renameSync(join(aside, 'node_modules'), join(root, 'node_modules'));
  } finally {
    rmSync(aside, { recursive: true, force: true });
  }
}

/** Replaces `node_modules` by the packages of `lock`. Throws what `npm ci` says without the addresses, when that fails too. */
export async function installLockedPackages(root, lock) {
  try {
    const registry = /^https?:\/\/\S+?(?=\/?$)/m.exec(await npm(root, ['config', 'get', 'registry']))[0];
    await installAside(root, withAddresses(lock, registry));
  } catch (error) {
    // Somebody ended it: they want no other try. Else this registry may keep its packages at other addresses.
    if (error.signal) throw error;
    await installAside(root, lock);
  }
}
