import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { endLeftoverPostgres } from '../servers/postgres.mjs';
import { commandLine, stopChild } from './processes.mjs';
import { endLeftoverBroker } from '../servers/rabbitmq.mjs';

test.each([
  ['beam.smp -s rabbit boot -safeguard FOLDER -syslog', true],
  ['beam.smp -s rabbit boot -safeguard FOLDER2 -syslog', false],
  ['epmd -port 4370 -address 127.0.0.1', true],
  ['server --port 4370', false],
  ['postgres -D FOLDER -p 5432', true],
  ['tail -f FOLDER/server.log', false],
])('"%s" has the process id from an old pid file, and is ended: %s', async (line, isEnded) => {
  const folder = mkdtempSync(join(tmpdir(), 'leftover-'));
  const child = spawn('sh', ['-c', 'echo up; read never', line.replace('FOLDER', folder)]);
  await once(child.stdout, 'data');
  const pid = child.pid!;
  writeFileSync(join(folder, 'vm.json'), JSON.stringify({ pid, mark: 'rabbit' }));
  writeFileSync(join(folder, 'epmd.json'), JSON.stringify({ pid, mark: '-port 4370' }));
  writeFileSync(join(folder, 'postmaster.pid'), `${pid}\n`);
  await endLeftoverBroker(folder);
  await endLeftoverPostgres(folder);
  const left = await commandLine(pid);
  await stopChild(child);
  rmSync(folder, { recursive: true });
  expect(left === undefined).toBe(isEnded);
});
