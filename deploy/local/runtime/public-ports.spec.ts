import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clearDataFolder, dataLayout } from './data-folder.mjs';
import type { Layout } from './data-folder.mjs';
import { claimPort, releasePort } from './ports.mjs';
import { claimPublicPorts } from './public-ports.mjs';

let layout: Layout;
let first: { gateway: number; issuer: number };
let warnings: string[];

/** Claims and releases the ports, as a start and a stop would. */
async function start(env = {}) {
  const ports = await claimPublicPorts(layout, env, (message) => warnings.push(message));
  Object.values(ports).forEach(releasePort);
  return ports;
}

// The first start gets unusual ports, as it does when other programs use 8080 and 8085.
beforeEach(async () => {
  layout = dataLayout({ SAFEGUARD_DATA: mkdtempSync(join(tmpdir(), 'safeguard-ports-')) });
  warnings = [];
  const [gateway, issuer] = [await claimPort(), await claimPort()];
  [gateway, issuer].forEach(releasePort);
  first = await start({ SAFEGUARD_GATEWAY_PORT: String(gateway), SAFEGUARD_ISSUER_PORT: String(issuer) });
});
afterEach(() => rmSync(layout.root, { recursive: true }));

test('a restart reuses the ports of the first start', async () => {
  expect([await start(), await start()]).toEqual([first, first]);
  expect(warnings).toEqual([]);
});

test('uses another port with a warning while the issuer’s port is taken, and the original port once it is free', async () => {
  await claimPort(first.issuer);
  expect((await start()).issuer).not.toBe(first.issuer);
  expect(warnings).toEqual([expect.stringContaining(`port ${String(first.issuer)} is in use`)]);
  releasePort(first.issuer);
  expect(await start()).toEqual(first);
});

test.each([
  ['a reset', () => clearDataFolder(layout)],
  ['damage to the file', () => writeFileSync(layout.portsFile, '{"issuer":')],
])('after %s the ports are chosen again', async (_, forget) => {
  forget();
  expect((await start()).issuer).not.toBe(first.issuer);
  expect(warnings).toEqual([]);
});
