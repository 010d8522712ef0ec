/**
 * `npm run bench:start`: seconds from `npm start` to "ready" with an empty data folder, and with the same folder once more. In a fresh
 * clone the first includes installing and building; with `SAFEGUARD_CACHE` an empty folder, fetching the servers too.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { dataFolder } from '../../deploy/local/postgres.mjs';

const ASKED_SECONDS = { first: 180, second: 20 };
const folder = mkdtempSync(join(tmpdir(), 'safeguard-start-'));

function isReady({ pid }) {
  try {
    const lock = JSON.parse(readFileSync(join(folder, 'start.lock'), 'utf8'));
    return lock.pid === pid && lock.address !== undefined;
  } catch {
    return false;
  }
}

async function secondsToReady() {
  const began = performance.now();
  const supervisor = spawn(process.execPath, ['deploy/local/start.mjs'], {
    env: { ...process.env, SAFEGUARD_DATA: folder },
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const ended = once(supervisor, 'exit');
  while (!isReady(supervisor)) {
    if (supervisor.exitCode !== null || supervisor.signalCode !== null) throw new Error('npm start ended before it was ready');
    await pause(100);
  }
  const seconds = (performance.now() - began) / 1000;
  supervisor.kill('SIGINT');
  await ended;
  return seconds;
}

try {
  for (const [start, asked] of Object.entries(ASKED_SECONDS)) {
    const seconds = await secondsToReady();
    console.log(`${start} start: ${seconds.toFixed(1)} s, ${(seconds / asked).toFixed(2)} of the ${asked} s asked`);
    if (seconds >= asked) process.exitCode = 1;
  }
} finally {
  for (const path of [dataFolder(join(folder, 'postgres')), folder]) rmSync(path, { recursive: true, force: true });
}
