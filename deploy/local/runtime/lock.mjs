/** One `npm start` per data folder. */
import { readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isOurs, pause } from './processes.mjs';
import { createFile, replaceFile } from './atomic-file.mjs';

/** How the command line of a lock holder names its program: `npm start`, the installed command, or the file behind it. */
const PROGRAMS = ['deploy/local/start.mjs', 'return-safeguard', 'return-safeguard.mjs'];

export class AlreadyRunning extends Error {
  constructor(holder) {
    super(
      `Return Safeguard is running already (process ${holder.pid}, since ${holder.since})${holder.address ? `:\n  ${holder.address}` : ''}\n` +
        'Stop it with Ctrl-C in its terminal, or give this one a data folder of its own: SAFEGUARD_DATA=<folder> npm start',
    );
  }
}

function read(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return undefined; // absent, or cut off by a crash: nobody holds it
  }
}

/**
 * The clock tick at which a process began; undefined without proc. The boot id is left out: in a container, a hardened systemd unit
 * sees the host's and a shell sees the container's, so a command would take over the servers of a running installation.
 */
function startTickOf(pid) {
  try {
    const afterName = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1);
    return afterName.split(' ')[19];
  } catch {
    return undefined;
  }
}

const textOf = (more = {}) =>
  JSON.stringify(
    { pid: process.pid, startTick: startTickOf(process.pid), since: new Date().toISOString(), program: process.argv[1], ...more },
    undefined,
    2,
  ) + '\n';

/** Numbers come again, in containers always the same ones: to us, to a thread of ours, to our shell. All of those name the program. */
export async function isHeld(holder) {
  if (holder === undefined || [process.pid, process.ppid].includes(holder.pid)) return false;
  if (holder.startTick !== undefined && holder.startTick !== startTickOf(holder.pid)) return false;
  return (await Promise.all(PROGRAMS.map((program) => isOurs(holder.pid, program)))).includes(true);
}

/** What the process that holds the data folder has announced, or undefined if none does. */
export async function lockHolder(dataDir) {
  const holder = read(join(dataDir, 'start.lock'));
  return (await isHeld(holder)) ? holder : undefined;
}

/** Whoever was killed in its turn had it for milliseconds. */
const TURN_MS = 5_000;
const TRIES = 200;

/** Of many that find the lock of a dead one, one at a time removes it, and looks again first: by now it may be that of a living one. */
async function removeStale(file) {
  const turn = `${file}.turn`;
  try {
    writeFileSync(turn, '', { flag: 'wx', mode: 0o600 });
  } catch (error) {
    if (error.code !== 'EEXIST') throw error;
    const since = statSync(turn, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
    if (Date.now() - since > TURN_MS) rmSync(turn, { force: true });
    return pause(20);
  }
  try {
    const holder = read(file);
    if (!(await isHeld(holder))) rmSync(file, { force: true });
  } finally {
    rmSync(turn, { force: true });
  }
}

/** Takes the lock, over a stale one if need be; throws AlreadyRunning when its holder lives. */
export async function takeLock(dataDir) {
  const file = join(dataDir, 'start.lock');
  for (let attempt = 0; attempt < TRIES; attempt += 1) {
    try {
      createFile(file, textOf());
      return {
        /** What a second start shall tell. */
        announce: (more) => replaceFile(file, textOf(more)),
        release: () => {
          if (read(file)?.pid === process.pid) rmSync(file, { force: true });
        },
      };
    } catch (error) {
      if (error.code !== 'EEXIST') throw error;
    }
    const holder = read(file);
    if (await isHeld(holder)) throw new AlreadyRunning(holder);
    await removeStale(file);
  }
  throw new Error(`Could not take ${file}: others keep taking it.`);
}
