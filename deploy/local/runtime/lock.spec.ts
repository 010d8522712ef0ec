import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { ended, stopChild } from './processes.mjs';

const LOCK = resolve('deploy/local/runtime/lock.mjs');

/** Spawns a process whose command line looks like the start program. It reports whether it got the lock, and then holds it. */
function starter(folder: string, before = '') {
  const code = `
    import { takeLock } from ${JSON.stringify(LOCK)};
    ${before}
    try {
      const lock = await takeLock(${JSON.stringify(folder)});
      process.stdout.write('holds\\n');
      process.on('SIGTERM', () => { lock.release(); process.exit(0); });
      setInterval(() => undefined, 1e6);
    } catch (error) { process.stdout.write(error.message); }`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', code, 'deploy/local/start.mjs'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const firstOutput = new Promise<string>((done) => {
    child.stdout.once('data', (chunk: Buffer) => {
      done(chunk.toString().trim());
    });
  });
  return { child, said: firstOutput };
}

describe('one npm start per data folder', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'lock-'));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  test('a second start is told which process runs, and a clean exit removes the lock', async () => {
    const first = starter(folder);
    expect(await first.said).toBe('holds');
    const second = starter(folder);
    expect(await second.said).toContain(`running already (process ${String(first.child.pid)}`);
    await stopChild(first.child);
    expect(readdirSync(folder)).toEqual([]);
  });

  test('a lock holder that reads a different boot id keeps its lock', async () => {
    const otherBootId = `import fs from 'node:fs';
      import { syncBuiltinESMExports } from 'node:module';
      const { readFileSync } = fs;
      fs.readFileSync = (file, ...rest) => (String(file).endsWith('/boot_id') ? 'of-the-host' : readFileSync(file, ...rest));
      syncBuiltinESMExports();`;
    const service = starter(folder, otherBootId);
    await service.said;
    const command = starter(folder);
    const firstOutput = await command.said;
    await Promise.all([stopChild(service.child), stopChild(command.child)]);
    expect(firstOutput).toContain(`running already (process ${String(service.child.pid)}`);
  });

  test('a killed holder’s lock is taken over by exactly one of many starts', async () => {
    const killed = starter(folder);
    expect(await killed.said).toBe('holds');
    killed.child.kill('SIGKILL');
    await ended(killed.child);
    const many = Array.from({ length: 6 }, () => starter(folder));
    const firstOutput = await Promise.all(many.map((each) => each.said));
    const { pid } = JSON.parse(readFileSync(join(folder, 'start.lock'), 'utf8')) as { pid: number };
    await Promise.all(many.map(({ child }) => stopChild(child)));
    expect(firstOutput.filter((text) => text === 'holds')).toHaveLength(1);
    expect(many[firstOutput.indexOf('holds')]?.child.pid).toBe(pid);
  });

  test('a killed holder’s lock is free even if a thread of the next start reuses the holder’s process id', async () => {
    const killed = starter(folder);
    await killed.said;
    await stopChild(killed.child, { signal: 'SIGKILL' });
    const file = JSON.stringify(join(folder, 'start.lock'));
    const renumber = `import fs from 'node:fs';
      const pid = fs.readdirSync('/proc/self/task').map(Number).find((id) => id !== process.pid);
      fs.writeFileSync(${file}, JSON.stringify({ ...JSON.parse(fs.readFileSync(${file})), pid }));`;
    const { child, said: firstOutput } = starter(folder, process.platform === 'linux' ? renumber : '');
    expect(await firstOutput).toBe('holds');
    await stopChild(child);
  });

  test.each([
    ['names a process that is somebody else’s', JSON.stringify({ pid: process.pid, since: 'yesterday' })],
    ['was cut off by a crash', '{"pid": 12'],
    ['is empty', ''],
  ])('a lock that %s blocks no start', async (_what, content) => {
    writeFileSync(join(folder, 'start.lock'), content);
    const { child, said: firstOutput } = starter(folder);
    expect(await firstOutput).toBe('holds');
    await stopChild(child);
  });
});
