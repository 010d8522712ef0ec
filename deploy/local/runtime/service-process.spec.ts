import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serviceProcess } from './service-process.mjs';

const logs = mkdtempSync(join(tmpdir(), 'service-process-'));
afterAll(() => rmSync(logs, { recursive: true }));

test('reports every line of the error that prevents a service from starting', async () => {
  const cause = 'own.yaml:2: state must be a country code\nown.yaml:9: steps.0.within must be a duration';
  const file = join(logs, 'failing.mjs');
  writeFileSync(file, `console.error('Starting'); console.error(${JSON.stringify(`cannot start: ${cause}`)}); process.exit(1);`);
  const messages: string[] = [];
  const start = serviceProcess({ name: 'failing', file, env: {}, logs, cwd: logs, onCannotStart: (text: string) => messages.push(text) });
  await (
    await start()
  ).ended;
  expect(messages).toEqual([cause]);
});
