/**
 * `npm run bench:start`: seconds from `npm start` to "ready" with an empty data folder, and with the same folder once more. In a fresh
 * clone the first includes installing and building; with `SAFEGUARD_CACHE` an empty folder, fetching the servers too.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { dataFolder } from '../../deploy/local/postgres.mjs';
import { startSystem } from './system.mjs';

const ASKED_SECONDS = { first: 180, second: 20 };
const folder = mkdtempSync(join(tmpdir(), 'safeguard-start-'));

try {
  for (const [start, asked] of Object.entries(ASKED_SECONDS)) {
    const began = performance.now();
    const { stop } = await startSystem(folder);
    const seconds = (performance.now() - began) / 1000;
    await stop();
    console.log(`${start} start: ${seconds.toFixed(1)} s, ${(seconds / asked).toFixed(2)} of the ${asked} s asked`);
    if (seconds >= asked) process.exitCode = 1;
  }
} finally {
  for (const path of [dataFolder(join(folder, 'postgres')), folder]) rmSync(path, { recursive: true, force: true });
}
