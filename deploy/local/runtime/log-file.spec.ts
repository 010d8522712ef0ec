import { spawn } from 'node:child_process';
import { appendFileSync, fstatSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { until } from '@safeguard/testing';
import { LogFile } from './log-file.mjs';
import { commandLine, ended } from './processes.mjs';

describe('the log of a service', () => {
  let folder: string;
  let path: string;
  let lines: string[];
  let log: LogFile;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'log-file-'));
    path = join(folder, 'service.log');
    appendFileSync(path, 'of an earlier run\n');
    lines = [];
    log = new LogFile(path, (line) => lines.push(line));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  test('shows new output line by line, without splitting multi-byte characters', () => {
    const bytes = Buffer.from('ready – schön\n');
    appendFileSync(path, bytes.subarray(0, 7)); // The cut is in the middle of the dash.
    log.drain();
    expect(lines).toEqual([]);
    appendFileSync(path, bytes.subarray(7));
    appendFileSync(path, 'one\n\ntwo');
    log.drain();
    expect(lines).toEqual(['ready – schön', 'one']);
    appendFileSync(path, '\n');
    log.drain();
    expect(lines).toEqual(['ready – schön', 'one', 'two']);
  });

  test('is rotated to .1 above 20 MB without losing a line', () => {
    const line = 'x'.repeat(1_023);
    appendFileSync(path, `${line}\n`.repeat(21 * 1_024));
    log.drain();
    expect(statSync(`${path}.1`).size).toBeGreaterThan(21 * 1_024 * 1_024);
    expect(statSync(path).size).toBe(0);
    appendFileSync(path, 'after\n');
    log.drain();
    expect(lines).toHaveLength(21 * 1_024 + 1);
    expect(lines.at(-1)).toBe('after');
  });

  test('is truncated at the size limit even if the file was deleted', () => {
    rmSync(path);
    appendFileSync(log.fd, `${'x'.repeat(1_023)}\n`.repeat(21 * 1_024));
    log.drain();
    expect(fstatSync(log.fd).size).toBe(0);
  });

  test('is still shown after it was emptied', () => {
    writeFileSync(path, 'after\n');
    log.drain();
    expect(lines).toEqual(['after']);
  });

  test('is truncated at the size limit even if no rotated copy can be written', () => {
    mkdirSync(`${path}.1`);
    appendFileSync(path, `${'x'.repeat(1_023)}\n`.repeat(21 * 1_024));
    log.drain();
    expect(statSync(path).size).toBe(0);
    expect(lines.at(-1)).toContain('without a copy');
  });
});

test('a service whose supervisor is killed stops cleanly, although it still has something to log', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'follow-parent-'));
  const service = `
    const pino = require(${JSON.stringify(resolve('node_modules/pino'))});
    const log = pino(pino.destination({ sync: false }));
    process.on('SIGTERM', () => { for (let i = 0; i < 100; i += 1) log.info('stopping'); process.exit(0); });
    setInterval(() => undefined, 1e6); log.info('ready'); process.send('ready');`;
  const supervisor = `
    import { spawn } from 'node:child_process';
    import { LogFile } from ${JSON.stringify(new URL('./log-file.mjs', import.meta.url))};
    const { fd } = new LogFile(${JSON.stringify(join(folder, 'service.log'))}, () => undefined);
    const child = spawn(process.execPath, ['--import', ${JSON.stringify(new URL('./exit-with-parent.mjs', import.meta.url))}, '-e', ${JSON.stringify(service)}],
      { stdio: ['ignore', fd, fd, 'ipc'], detached: true });
    child.once('message', () => console.log(child.pid));`;
  const parent = spawn(process.execPath, ['--input-type=module', '-e', supervisor], { stdio: ['ignore', 'pipe', 'inherit'] });
  const pid = Number(
    await new Promise<string>((done) =>
      parent.stdout.once('data', (chunk: Buffer) => {
        done(chunk.toString());
      }),
    ),
  );
  parent.kill('SIGKILL');
  await ended(parent);
  await until(async () => (await commandLine(pid)) === undefined);
  rmSync(folder, { recursive: true });
});
