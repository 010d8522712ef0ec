import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeAtomically } from './atomic-file.js';

test('an existing key file is not replaced, and no temporary copy remains', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'whole-'));
  const file = join(folder, 'key');
  await writeAtomically(file, 'first', { mode: 0o600 });
  await expect(writeAtomically(file, 'second', { mode: 0o600 })).rejects.toMatchObject({ code: 'EEXIST' });
  expect([readdirSync(folder), readFileSync(file, 'utf8'), statSync(file).mode & 0o777]).toEqual([['key'], 'first', 0o600]);
  rmSync(folder, { recursive: true });
});
