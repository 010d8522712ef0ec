import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { claimPort } from '../../../deploy/local/runtime/ports.mjs';

const SERVICE = `
  import { Logger, Module } from '@nestjs/common';
  import { startService } from './dist/libs/platform/src/index.js';
  class Nothing {}
  Module({})(Nothing);
  await startService({ name: 'gateway', module: Nothing });
  new Logger('Test').warn('something happened');
  process.send('started');`;

test('a service with an unwritable log keeps responding, counts the lost lines, and stops on request', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'log-'));
  writeFileSync(join(folder, 'log'), '');
  const unwritable = openSync(join(folder, 'log'), 'r');
  const port = await claimPort();
  const service = spawn(process.execPath, ['--input-type=module', '-e', SERVICE], {
    env: { PORT: String(port), LOG_LEVEL: 'info' },
    stdio: ['ignore', unwritable, 'inherit', 'ipc'],
    timeout: 60_000,
    killSignal: 'SIGKILL',
  });
  const exited = once(service, 'exit');
  try {
    await Promise.race([once(service, 'message'), exited]);
    const answer = await fetch(`http://127.0.0.1:${String(port)}/metrics`);
    expect(await answer.text()).toMatch(/^log_lines_lost_total [1-9]/m);
    service.kill('SIGTERM');
    expect(await exited).toEqual([0, null]);
  } finally {
    service.kill('SIGKILL');
    closeSync(unwritable);
    rmSync(folder, { recursive: true });
  }
});
