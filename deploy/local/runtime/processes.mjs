import { execFile, spawn, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';

const run = promisify(execFile);

export const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** As `Promise.all`, but a failure is thrown only when all have ended, so that nothing still runs during the clean-up. */
export async function allEnded(promises) {
  await Promise.allSettled(promises);
  return Promise.all(promises);
}

/** Does `work` for each item, for at most `atOnce` of them at a time. */
export async function forEachAtOnce(items, atOnce, work) {
  const waiting = [...items];
  const oneAfterAnother = async () => {
    while (waiting.length > 0) await work(waiting.shift());
  };
  await Promise.all(Array.from({ length: atOnce }, oneAfterAnother));
}

export function isAlive(pid) {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return error.code === 'EPERM'; // somebody else's process is alive all the same
  }
}

/** The command line of a process, or undefined. Proc where there is one (a zombie has an empty one), `ps` elsewhere. */
export async function commandLine(pid) {
  try {
    const line = readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ').trim();
    return line === '' ? undefined : line;
  } catch {
    if (process.platform === 'linux') return undefined;
  }
  try {
    return (await run('ps', ['-o', 'args=', '-p', String(pid)])).stdout.trim() || undefined;
  } catch {
    return undefined;
  }
}

/** True only when the process lives and its command line names `mark`, and nothing longer: a pid may have been given to somebody else. */
export async function isOurs(pid, mark) {
  return Number.isInteger(pid) && pid > 1 && isAlive(pid) && `${(await commandLine(pid)) ?? ''} `.includes(`${mark} `);
}

/** Ends a process that may not be our child: the signal, then SIGKILL after the grace. Resolves once it is gone. */
export async function endProcess(pid, { signal = 'SIGTERM', graceMs = 10_000 } = {}) {
  const until = Date.now() + graceMs;
  try {
    process.kill(pid, signal);
    while (Date.now() < until && (await stillRuns(pid))) await pause(50);
    if (await stillRuns(pid)) process.kill(pid, 'SIGKILL');
    while (await stillRuns(pid)) await pause(20);
  } catch (error) {
    if (error.code !== 'ESRCH') throw error;
  }
}

/** A zombie answers to signal 0 but has no command line any more. */
const stillRuns = async (pid) => isAlive(pid) && (await commandLine(pid)) !== undefined;

/** Resolves when a child has ended, also if it ended before. */
export const ended = (child) =>
  child.exitCode !== null || child.signalCode !== null
    ? Promise.resolve()
    : new Promise((resolve) => {
        child.once('exit', resolve);
        child.once('error', resolve);
      });

/** Stops a child of ours: the signal, then SIGKILL after the grace. */
export async function stopChild(child, { signal = 'SIGTERM', graceMs = 10_000 } = {}) {
  if (child.exitCode !== null || child.signalCode !== null || child.pid === undefined) return;
  child.kill(signal);
  const timer = setTimeout(() => child.kill('SIGKILL'), graceMs);
  await ended(child);
  clearTimeout(timer);
}

/** Each with the signal that it must be ended by, if any. */
const programs = new Map();

/** Ends every program of `runToEnd` that still runs. */
export const abandonPrograms = (signal = 'SIGTERM') => programs.forEach((own, child) => child.kill(own ?? signal));

/** A program of ours ended badly; the message carries its last words. */
export class ProgramFailed extends Error {
  constructor(message, output, signal = null) {
    super(message);
    this.output = output;
    /** null where it ended by itself. */
    this.signal = signal;
  }
}

/** Runs a program to its end; rejects with its last output when it fails. */
export function runToEnd(command, args, { onLine, killSignal, ...options } = {}) {
  return new Promise((resolve, reject) => {
    const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'pipe'], ...options });
    programs.set(child, killSignal);
    child.once('close', () => programs.delete(child));
    let output = '';
    const take = (chunk) => {
      const text = chunk.toString();
      output = (output + text).slice(-20_000);
      if (onLine) for (const line of text.split('\n')) if (line.trim()) onLine(line);
    };
    child.stdout.on('data', take);
    child.stderr.on('data', take);
    child.once('error', reject);
    child.once('close', (code, died) => {
      // npm catches a signal, cleans up and ends as if it had failed.
      const signal = died ?? (child.killed ? 'SIGTERM' : null);
      if (code === 0) resolve(output);
      else reject(new ProgramFailed(`${command} ended with ${signal ?? code}:\n${output.trim().slice(-3_000)}`, output.trim(), signal));
    });
  });
}

let canFollow;
const servers = new Set();

/** As `spawn`. Linux sends it `signal` when we are killed (`kill -9` included); elsewhere the next start finds and ends it. */
export function spawnServer(signal, command, args, options) {
  canFollow ??=
    process.platform === 'linux' && (spawnSync('setpriv', ['--help'], { encoding: 'utf8' }).stdout ?? '').includes('--pdeathsig');
  const server = canFollow ? spawn('setpriv', ['--pdeathsig', signal, '--', command, ...args], options) : spawn(command, args, options);
  servers.add(server);
  return server.once('close', () => servers.delete(server));
}

/** Also those that are still starting, which nobody else has hold of yet. */
export const killServers = () => servers.forEach((server) => server.kill('SIGKILL'));
