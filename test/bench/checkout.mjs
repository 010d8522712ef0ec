/** A built copy of another version, for comparison with the working tree. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { REPOSITORY } from './system.mjs';

const CACHE = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'return-safeguard', 'compare');

const git = (...args) => execFileSync('git', args, { cwd: REPOSITORY, encoding: 'utf8' }).trim();

function commitOf(name) {
  try {
    return git('rev-parse', '--verify', '--quiet', '--end-of-options', `${name}^{commit}`);
  } catch {
    throw new Error(`"${name}" is neither a commit of this repository nor a folder with a checkout. In a shallow clone, fetch it first.`);
  }
}

/** Unpacks beside the target and then renames, so that an interrupted run leaves no partial checkout. */
function unpack(commit) {
  const folder = join(CACHE, commit);
  if (existsSync(folder)) return folder;
  const [partial, archive] = [`${folder}.partial`, `${folder}.tar`];
  mkdirSync(partial, { recursive: true });
  git('archive', `--output=${archive}`, commit);
  execFileSync('tar', ['-xf', archive, '-C', partial]);
  rmSync(archive);
  renameSync(partial, folder);
  return folder;
}

/** `version` is a commit, or a folder that already holds a checkout. Returns the folder. */
export function builtCheckout(version) {
  const folder = existsSync(join(version, 'deploy/local/start.mjs')) ? resolve(version) : unpack(commitOf(version));
  execFileSync(process.execPath, ['deploy/local/install.mjs'], { cwd: folder, stdio: 'inherit' });
  return folder;
}
