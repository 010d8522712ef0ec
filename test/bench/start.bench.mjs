/**
 * `npm run bench:start`: seconds from `npm start` to "ready" with an empty data folder, and with the same folder once more. In a fresh
 * clone the first includes installing and building; with `SAFEGUARD_CACHE` an empty folder, fetching the servers too.
 * Then, after 75 idle seconds, the processor time of all processes during one more minute, and the memory of each service (Linux).
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { SERVICES } from '../../deploy/local/runtime/services.mjs';
import { dataFolder } from '../../deploy/local/servers/postgres.mjs';
import { cpuSeconds } from './cpu.mjs';
import { startSystem } from './system.mjs';
import { residentMb } from './memory.mjs';

const ASKED_SECONDS = { first: 180, second: 20 };
const ASKED_MB = 150;
const ASKED_PERCENT = 3;
const [IDLE_MS, MEASURED_MS] = [75_000, 60_000];
const folder = mkdtempSync(join(tmpdir(), 'safeguard-start-'));

async function printIdleUse() {
  await pause(IDLE_MS);
  const pidIn = (file) => JSON.parse(readFileSync(join(folder, file), 'utf8'));
  const roots = {
    ...Object.fromEntries(SERVICES.map((service) => [service, pidIn(`logs/${service}.pid`)])),
    broker: pidIn('rabbitmq/vm.json').pid,
    all: pidIn('start.lock').pid,
  };
  const before = cpuSeconds(roots);
  await pause(MEASURED_MS);
  const percents = Object.entries(cpuSeconds(roots)).map(([name, used]) => [name, ((used - before[name]) * 100_000) / MEASURED_MS]);
  console.log(`idle, percent of one core: ${percents.map(([name, percent]) => `${name} ${percent.toFixed(1)}`).join(', ')}`);
  if (!(percents.at(-1)[1] < ASKED_PERCENT)) process.exitCode = 1;
  for (const service of SERVICES) {
    const used = residentMb(Number(readFileSync(join(folder, `logs/${service}.pid`), 'utf8')));
    console.log(`${service} idle: ${used.toFixed(0)} MB, ${(used / ASKED_MB).toFixed(2)} of the ${ASKED_MB} MB asked`);
    if (!(used < ASKED_MB)) process.exitCode = 1;
  }
}

try {
  for (const [start, asked] of Object.entries(ASKED_SECONDS)) {
    const began = performance.now();
    const { stop } = await startSystem(folder);
    const seconds = (performance.now() - began) / 1000;
    console.log(`${start} start: ${seconds.toFixed(1)} s, ${(seconds / asked).toFixed(2)} of the ${asked} s asked`);
    if (seconds >= asked) process.exitCode = 1;
    await (start === 'second' ? printIdleUse().finally(stop) : stop());
  }
} finally {
  for (const path of [dataFolder(join(folder, 'postgres')), folder]) rmSync(path, { recursive: true, force: true });
}
