import { fork } from 'node:child_process';
import { createPublicKey } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { httpProxyTo, testCertificate } from '@safeguard/testing';
import type { HttpProxy } from '@safeguard/testing';

const HOOKS = new URL('../runner/typescript.hooks.mjs', import.meta.url).href;
const TUNNELS = ['feed.test:443', 'webhook.test:443', 'sign-in.test:443', 'keys.test:443', 's3.test:443', 'vault.test:8200'];
const CALLS = ['feed', 'webhook', 'signIn', 'signingKeys', 's3', 'vault', 'loopback'];

const folder = mkdtempSync(join(tmpdir(), 'outgoing-'));
const certificate = testCertificate('localhost', ...TUNNELS.map((tunnel) => tunnel.replace(/:\d+$/, '')));
/** Serves one document that acts as the discovery document, key set, Vault response, feed and file. */
const server = createServer(certificate, ({ headers: { host = '' } }, response) => {
  const keys = [createPublicKey(certificate.key).export({ format: 'jwk' })];
  const document = { issuer: `https://${host}`, jwks_uri: `https://${host}/jwks`, keys, data: { latest_version: 1 } };
  response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(document));
});
const port = (): number => (server.address() as AddressInfo).port;
let proxy: HttpProxy;

beforeAll(async () => {
  writeFileSync(join(folder, 'ca.crt'), certificate.cert);
  writeFileSync(join(folder, 'token'), 'token');
  await once(server.listen(0, '127.0.0.1'), 'listening');
  proxy = await httpProxyTo(port());
});
afterAll(() => {
  proxy.close();
  server.close();
  rmSync(folder, { recursive: true });
});

async function outcomesWith(settings: Record<string, string>): Promise<unknown> {
  const child = fork(new URL('./calling-service.ts', import.meta.url), [join(folder, 'token'), `https://localhost:${String(port())}`], {
    execArgv: ['--import', HOOKS],
    env: { HOME: process.env['HOME'], LOG_LEVEL: 'silent', HTTPS_PROXY: proxy.url.replace('//', '//user:p%40ss@'), ...settings },
  });
  const exit = once(child, 'exit');
  const [outcomes] = await Promise.race([once(child, 'message'), exit]);
  child.kill();
  await exit;
  return outcomes;
}

test('every outgoing call but those to loopback uses the proxy, and trusts a private certificate authority', async () => {
  expect(await outcomesWith({ NODE_EXTRA_CA_CERTS: join(folder, 'ca.crt') })).toEqual(
    Object.fromEntries(CALLS.map((call) => [call, true])),
  );
  expect(new Set(proxy.tunnels)).toEqual(new Set(TUNNELS));
  expect(proxy.authorization).toBe(`Basic ${btoa('user:p@ss')}`);
});

test('no outgoing call accepts the private certificate without NODE_EXTRA_CA_CERTS', async () => {
  expect(await outcomesWith({})).toEqual(Object.fromEntries(CALLS.map((call) => [call, false])));
});
