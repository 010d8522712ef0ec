/** Dependencies and build, each only when needed. Plain Node: it runs before anything is installed. */
import { createHash, randomBytes } from 'node:crypto';
import { copyFileSync, existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildConsole, compressConsole } from './build/console-bundle.mjs';
import { readLock, withoutTools } from './build/lock-file.mjs';
import { isHeld } from './runtime/lock.mjs';
import { installLockedPackages } from './build/locked-packages.mjs';
import { allEnded, runToEnd } from './runtime/processes.mjs';

export const REPOSITORY = fileURLToPath(new URL('../../', import.meta.url));
/** An installed package is already built, and has no sources to build from. */
export const IS_PACKAGE = !existsSync(join(REPOSITORY, 'apps'));
const COMPILE = fileURLToPath(new URL('./build/compile.mjs', import.meta.url));
const BUNDLE = fileURLToPath(new URL('./build/bundle.mjs', import.meta.url));
const SOURCES = ['apps', 'libs'];
const API_DOCUMENT = 'docs/openapi.json';
/** What tests alone need is not built, but stays part of the tree the tests run on. */
const NOT_BUILT = /\.(spec|e2e-spec|d)\.m?ts$|\/tsconfig\.[a-z]+\.json$|^libs\/testing\//;

/** The option that leaves out the tools for tests and checks, which are half of all packages. */
export const WITHOUT_TOOLS = { tools: false };

const wantedLock = (root, { tools = true } = {}) => (tools ? readLock(root) : withoutTools(readLock(root)));

/** Compares what is installed with what is locked: npm notes it in `node_modules/.package-lock.json`. */
export function installIsCurrent(root = REPOSITORY, options) {
  try {
    const installed = JSON.parse(readFileSync(join(root, 'node_modules/.package-lock.json'), 'utf8')).packages;
    return Object.entries(wantedLock(root, options).packages).every(([path, { version, optional, link }]) => {
      if (path === '' || link) return true;
      return installed[path] ? installed[path].version === version : optional === true;
    });
  } catch {
    return false;
  }
}

/** Raised before anything is touched: installing replaces `node_modules`. */
export class InstallRefused extends Error {}

/** What would be deleted may belong to another clone, or be what a running system runs on. */
async function refuseToHarm(root) {
  const modules = join(root, 'node_modules');
  if (lstatSync(modules, { throwIfNoEntry: false })?.isSymbolicLink()) {
    throw new InstallRefused(
      `${modules} is a link, and what it points to does not match package-lock.json. Installing would delete it for everybody who uses it: ` +
        'remove the link, or install there yourself.',
    );
  }
  if (installIsCurrent(root, WITHOUT_TOOLS)) return; // only tools are added, so a running system keeps the same packages
  let holder;
  try {
    holder = JSON.parse(readFileSync(join(root, '.data/start.lock'), 'utf8'));
  } catch {
    return; // nothing runs from here
  }
  if (await isHeld(holder)) {
    throw new InstallRefused(`The dependencies changed, but npm start (process ${holder.pid}) runs on the old ones. Stop it first.`);
  }
}

export async function install(root = REPOSITORY, options) {
  await refuseToHarm(root);
  await installLockedPackages(root, wantedLock(root, options));
}

function* filesOf(root, folder) {
  for (const entry of readdirSync(join(root, folder), { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory()) yield* filesOf(root, path);
    else if (entry.isFile() && !NOT_BUILT.test(path)) yield path;
  }
}

/** What goes into the console's bundle, which Vite builds, and not into the services. */
const OF_CONSOLE = /^apps\/console\//;

/** Digest of everything the build reads. */
export function sourcesDigest(root = REPOSITORY) {
  const digest = createHash('sha256');
  const files = ['.swcrc', 'package-lock.json', API_DOCUMENT, ...SOURCES.flatMap((folder) => [...filesOf(root, folder)])];
  for (const file of files)
    digest
      .update(`${file}\0`)
      .update(readFileSync(join(root, file)))
      .update('\0');
  return digest.update(readFileSync(COMPILE)).update(readFileSync(BUNDLE)).digest('hex');
}

export function buildIsCurrent(root = REPOSITORY) {
  try {
    return readFileSync(join(root, 'dist/.sources'), 'utf8') === sourcesDigest(root);
  } catch {
    return false;
  }
}

/** What is not TypeScript (rulebook, workbook, pages) is copied to the same place, so that code finds it relative to itself. */
async function buildServices(root, files, to) {
  await runToEnd(process.execPath, [COMPILE, to, ...files.filter((name) => name.endsWith('.ts'))], { cwd: root });
  await runToEnd(process.execPath, [BUNDLE, to], { cwd: root });
  for (const file of [API_DOCUMENT, ...files.filter((name) => !name.endsWith('.ts'))]) {
    mkdirSync(dirname(join(to, file)), { recursive: true });
    copyFileSync(join(root, file), join(to, file));
  }
}

/**
 * Compiles into a folder aside and swaps it in, so that `dist/` never holds half a build or files whose source is gone.
 * The console works without `compressConsole`, which takes longer than building it.
 */
export async function build(root = REPOSITORY) {
  const digest = sourcesDigest(root);
  const files = SOURCES.flatMap((folder) => [...filesOf(root, folder)]);
  const ofConsole = files.filter((name) => OF_CONSOLE.test(name));
  const fresh = join(root, `dist.${randomBytes(4).toString('hex')}.tmp`);
  const old = `${fresh}.old`;
  try {
    const ofServices = files.filter((name) => !OF_CONSOLE.test(name));
    const sources = ['package-lock.json', ...ofConsole, ...files.filter((name) => name.startsWith('libs/contracts/src/vocabulary/'))];
    await allEnded([
      buildServices(root, ofServices, fresh),
      ofConsole.length > 0 && buildConsole(root, sources, { built: join(root, 'dist/console'), to: join(fresh, 'console') }),
    ]);
    writeFileSync(join(fresh, '.sources'), digest);
    if (existsSync(join(root, 'dist'))) renameSync(join(root, 'dist'), old);
    renameSync(fresh, join(root, 'dist'));
  } finally {
    rmSync(fresh, { recursive: true, force: true });
    rmSync(old, { recursive: true, force: true });
  }
}

/** Installs and builds whatever is out of date. Returns whether it built. */
export async function bringUpToDate(report, options) {
  if (IS_PACKAGE) return false;
  if (!installIsCurrent(REPOSITORY, options)) {
    report('Installing dependencies …');
    await install(REPOSITORY, options);
  }
  const isOutdated = !buildIsCurrent();
  if (isOutdated) {
    report('Building …');
    await build();
  }
  await compressConsole(REPOSITORY);
  return isOutdated;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  try {
    const built = await bringUpToDate(console.log);
    console.log(built ? `Built ${relative(process.cwd(), join(REPOSITORY, 'dist')) || 'dist'}.` : 'dist/ is up to date.');
  } catch (error) {
    console.error(error.message);
    process.exitCode = 1;
  }
}
