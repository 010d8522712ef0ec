import { until } from '@safeguard/testing';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { RunningSystem } from './running-system.js';

const env = { SAFEGUARD_DEMO_CASES: '' };
let system: RunningSystem;
afterAll(() => system.remove());

async function listed(): Promise<unknown[]> {
  const headers = { authorization: `Bearer ${await system.token('olga.officer')}` };
  const response = await fetch(`${system.address}/api/returns?limit=100`, { headers });
  if (!response.ok) throw new Error(await response.text());
  return ((await response.json()) as { items: unknown[] }).items;
}

test('the first npm start loads the invented cases, and the next start finishes an interrupted load', async () => {
  system = await RunningSystem.start({ env });
  const { folder } = system;
  const isPending = (): boolean => existsSync(join(folder, 'demo-cases.pending'));
  await until(async () => (await listed()).length >= 3);
  await system.stop();
  expect(isPending()).toBe(true);

  system = await RunningSystem.start({ folder, env });
  await until(() => !isPending(), 300_000, 'the invented cases');
  expect(system.terminal()).toContain('94 invented cases are loaded.');
  expect(system.terminal()).toContain('4 invented referrals are loaded.');
  expect(await listed()).toHaveLength(94);
}, 900_000);
