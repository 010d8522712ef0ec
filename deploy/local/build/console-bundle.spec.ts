import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { compressConsole } from './console-bundle.mjs';

test('an interrupted compression resumes with the files that have no compressed copy', async () => {
  const root = mkdtempSync(join(tmpdir(), 'compress-'));
  const assets = join(root, 'dist/console/assets');
  mkdirSync(assets, { recursive: true });
  for (const name of ['a.js', 'a.js.br', 'b.css', 'c.png']) writeFileSync(join(assets, name), name);
  await compressConsole(root);
  expect(readdirSync(assets)).toEqual(['a.js', 'a.js.br', 'b.css', 'b.css.br', 'c.png']);
  expect(readFileSync(join(assets, 'a.js.br'), 'utf8')).toBe('a.js.br');
  expect(String(brotliDecompressSync(readFileSync(join(assets, 'b.css.br'))))).toBe('b.css');
  // The services may run as another user.
  expect(statSync(join(assets, 'b.css.br')).mode).toBe(statSync(join(assets, 'b.css')).mode);
  rmSync(root, { recursive: true });
});
