import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeWhole } from './whole-file.js';

test('a key is not replaced, and no copy of it stays aside', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'whole-'));
  const file = join(folder, 'key');
  await writeWhole(file, 'first', { mode: 0o600 });
  await expect(writeWhole(file, 'second', { mode: 0o600 })).rejects.toMatchObject({ code: 'EEXIST' });
  expect([readdirSync(folder), readFileSync(file, 'utf8'), statSync(file).mode & 0o777]).toEqual([['key'], 'first', 0o600]);
  rmSync(folder, { recursive: true });
});
