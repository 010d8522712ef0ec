import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startPostgres } from './postgres.mjs';

test('data of a PostgreSQL that this machine does not have is left alone, and the way out is said', async () => {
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
