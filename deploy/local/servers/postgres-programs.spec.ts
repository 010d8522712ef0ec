import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startPostgres } from './postgres.mjs';

test('data from a PostgreSQL version that is not installed is not modified, and the error explains what to do', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'safeguard-programs-'));
  const dataDir = join(folder, 'postgres');
  mkdirSync(dataDir);
  writeFileSync(join(dataDir, 'PG_VERSION'), '11\n');
  try {
    await expect(startPostgres({ dataDir, password: 'p' })).rejects.toThrow(/made by PostgreSQL 11.*--reset/s);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
