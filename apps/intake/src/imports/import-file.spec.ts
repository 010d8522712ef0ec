import { Readable } from 'node:stream';
import { importRows } from './import-file.loader.js';

/** What comes of a file: its warnings, and of each row the number with `accepted` or with column and rule of every problem. */
async function read(lines: readonly string[], type = 'text/csv'): Promise<unknown[]> {
  const said: unknown[] = [];
  for await (const entry of importRows(Readable.from([Buffer.from(lines.join('\n'))]), type, { today: '2026-06-15', roles: ['officer'] })) {
    if ('warning' in entry) said.push(entry.warning);
    else if ('accepted' in entry.result) said.push([entry.row, 'accepted']);
    else said.push([entry.row, ...entry.result.refused.map(({ column, rule }) => `${column} ${rule}`.trim())]);
  }
  return said;
}

test.each([{}, { facts: {} }])('of a line with many problems forty wait to be written: %j', async (line) => {
  const unknown = Object.fromEntries(Array.from({ length: 100 }, (_, index) => [`k${String(index)}`, 1]));
  const [row] = await read([JSON.stringify({ ...line, ...unknown })], 'application/x-ndjson');
  expect(row).toHaveLength(1 + 40);
});
