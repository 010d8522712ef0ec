import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { httpProxyTo } from '@safeguard/testing';
import type { HttpProxy } from '@safeguard/testing';
import * as undici from 'undici';
import { proxyingAgent, proxySettings } from './outgoing-proxy.js';

const server = createServer((_, response) => response.end('reached'));
let proxy: HttpProxy;
let port: number;

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  ({ port } = server.address() as AddressInfo);
});
beforeEach(async () => {
  proxy = await httpProxyTo(port);
});
afterEach(() => proxy.close());
afterAll(() => server.close());

async function get(host: string, env: NodeJS.ProcessEnv): Promise<string> {
  const lookup = (_host, _options, found) => found(null, [{ address: '127.0.0.1', family: 4 }]);
  const dispatcher = proxyingAgent(undici, proxySettings(env), { connect: { lookup } });
  try {
    return await (await undici.request(`http://${host}:${String(port)}`, { dispatcher })).body.text();
  } finally {
    await dispatcher.destroy();
  }
}

test.each([
  ['vault.ministry.test', {}, 1],
  ['vault.ministry.test', { NO_PROXY: 'other.test, .ministry.test' }, 0],
  ['vault.ministry.test', { NO_PROXY: '*', no_proxy: 'intake' }, 0],
  ['intake', { NO_PROXY: 'other.test', no_proxy: 'intake' }, 0],
  ['127.0.0.1', {}, 0],
  ['issuer.localhost', {}, 0],
])('%s with %j takes %i tunnels', async (host, env, tunnels) => {
  expect(await get(host, { HTTP_PROXY: proxy.url, ...env })).toBe('reached');
  expect(proxy.tunnels).toHaveLength(tunnels);
});

test('a proxy may be given in lower case and without a scheme', async () => {
  await get('feed.test', { http_proxy: new URL(proxy.url).host });
  expect(proxy.tunnels).toEqual([`feed.test:${String(port)}`]);
});

test('a proxy that hangs up fails the request, and is not called in a loop', async () => {
  proxy.hangsUp = true;
  await expect(get('feed.test', { HTTP_PROXY: proxy.url })).rejects.toMatchObject({ code: 'ECONNRESET' });
  expect(proxy.tunnels).toHaveLength(1);
});

test.each(['socks5://user:secret@127.0.0.1:1080', 'http://user:secret@'])('%s is rejected with the name of its setting', (HTTPS_PROXY) => {
  expect(() => proxySettings({ HTTPS_PROXY })).toThrow(/^(?!.*secret).*HTTPS_PROXY must be an HTTP proxy/);
});
