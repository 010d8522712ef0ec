import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { REPOSITORY } from '#local/install.mjs';
import type { Environment } from '#local/runtime/data-folder.mjs';

/** Runs a Node program of this package on our terminal, and returns its exit status. `file` is relative to the package. */
export async function runProgram(file: string, args: readonly string[], env: Environment = {}): Promise<number> {
  const child = spawn(process.execPath, [join(REPOSITORY, file), ...args], { stdio: 'inherit', env: { ...process.env, ...env } });
  const forward = (): void => void child.kill('SIGTERM');
  process.on('SIGTERM', forward);
  const [status] = (await once(child, 'exit')) as [number | null];
  process.off('SIGTERM', forward);
  return status ?? 143;
}
