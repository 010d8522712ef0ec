/** Imports no package: in a fresh clone none is there before the first start. */
import { spawn } from 'node:child_process';
import { openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

export const REPOSITORY = fileURLToPath(new URL('../../', import.meta.url));

async function untilAnnounced(folder, supervisor, terminal) {
  for (;;) {
    if (supervisor.exitCode !== null) throw new Error(`npm start ended:\n${readFileSync(terminal, 'utf8').slice(-3_000)}`);
    try {
      const { pid, address, issuer } = JSON.parse(readFileSync(join(folder, 'start.lock'), 'utf8'));
      if (pid === supervisor.pid && address && issuer) return { address, issuer };
    } catch {
      // not yet
    }
    await pause(100);
  }
}

/** `npm start` in `folder` with these settings; resolves when it is ready. */
export async function startSystem(folder, env = {}, repository = REPOSITORY) {
  const terminal = join(folder, 'terminal.log');
  const output = openSync(terminal, 'a');
  const supervisor = spawn(process.execPath, ['deploy/local/start.mjs'], {
    cwd: repository,
    env: { ...process.env, SAFEGUARD_DATA: folder, SAFEGUARD_DEMO_CASES: 'false', NO_COLOR: '1', ...env },
    stdio: ['ignore', output, output],
  });
  // A benchmark that crashes would leave it running, and slow down whatever is measured next.
  process.once('exit', () => supervisor.kill('SIGINT'));
  const stop = async () => {
    supervisor.kill('SIGINT');
    await new Promise((resolve) => supervisor.once('exit', resolve));
  };
  return { ...(await untilAnnounced(folder, supervisor, terminal)), stop };
}
