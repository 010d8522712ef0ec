/**
 * `npm run bench:start -- <commit> ...`: for each commit in turn, the first `npm start` of a fresh clone until it serves the console.
 * It prints each step's seconds, and the processor time of all processes. With `SAFEGUARD_CACHE` an empty folder, it fetches the servers too.
 *
 * `npm run bench:start`: seconds from `npm start` in the working tree to "ready", with an empty data folder and with the same once more.
 * Then, after 75 idle seconds, the processor time of all processes during one more minute, and the memory of each service (Linux).
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { SERVICES } from '../../deploy/local/runtime/services.mjs';
import { dataFolder } from '../../deploy/local/servers/postgres.mjs';
import { cpuSeconds } from './cpu.mjs';
import { REPOSITORY, startSystem } from './system.mjs';
import { residentMb } from './memory.mjs';

const ASKED_SECONDS = { first: 180, second: 20 };
const ASKED_MB = 150;
const ASKED_PERCENT = 3;
const [IDLE_MS, MEASURED_MS] = [75_000, 60_000];

const git = (cwd, ...args) => execFileSync('git', args, { cwd, encoding: 'utf8' }).trim();

async function inTemporaryFolder(work) {
  const folder = mkdtempSync(join(tmpdir(), 'safeguard-start-'));
  try {
    await work(folder);
  } finally {
    for (const path of [dataFolder(join(folder, 'postgres')), folder]) rmSync(path, { recursive: true, force: true });
  }
}

async function download(url) {
  const response = await fetch(url, { headers: { 'accept-encoding': 'br' } });
  if (!response.ok) throw new Error(`${url} answers with ${response.status}.`);
  return response.text();
}

async function timeFreshClone(version, folder) {
  const clone = join(folder, 'clone');
  git(REPOSITORY, 'clone', '--quiet', '--shared', '--no-checkout', '.', clone);
  git(clone, 'checkout', '--quiet', '--detach', git(REPOSITORY, 'rev-parse', '--verify', '--end-of-options', `${version}^{commit}`));
  const began = performance.now();
  const { address, stop } = await startSystem(folder, { SAFEGUARD_DEMO_CASES: 'true' }, clone);
  try {
    const [script] = /\/assets\/[\w-]+\.js/.exec(await download(address));
    await download(address + script);
    const seconds = (performance.now() - began) / 1000;
    const { all } = cpuSeconds({ all: JSON.parse(readFileSync(join(folder, 'start.lock'), 'utf8')).pid });
    console.log(`${version}: first start ${seconds.toFixed(1)} s, processor time ${all.toFixed(1)} s`);
    for (const [step] of readFileSync(join(folder, 'terminal.log'), 'utf8').matchAll(/^ {2}✓ .*/gm)) console.log(step);
  } finally {
    await stop();
  }
}

async function printIdleUse(folder) {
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

async function timeWorkingTree(folder) {
  for (const [start, asked] of Object.entries(ASKED_SECONDS)) {
    const began = performance.now();
    const { stop } = await startSystem(folder);
    const seconds = (performance.now() - began) / 1000;
    console.log(`${start} start: ${seconds.toFixed(1)} s, ${(seconds / asked).toFixed(2)} of the ${asked} s asked`);
    if (seconds >= asked) process.exitCode = 1;
    await (start === 'second' ? printIdleUse(folder).finally(stop) : stop());
  }
}

const versions = process.argv.slice(2);
if (versions.length === 0) await inTemporaryFolder(timeWorkingTree);
for (const version of versions) await inTemporaryFolder((folder) => timeFreshClone(version, folder));
