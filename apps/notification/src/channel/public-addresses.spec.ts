import { createSocket } from 'node:dgram';
import { Resolver } from 'node:dns/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { proxySettings } from '@safeguard/platform';
import { httpProxyTo } from '@safeguard/testing';
import { boundedPost } from './bounded-post.client.js';
import { isPublicAddress, publicAgent, publicLookup } from './public-addresses.client.js';

const ZONE: Readonly<Record<string, readonly string[]>> = {
  outer: ['93.184.216.34'],
  inner: ['127.0.0.1'],
  allowed: ['127.0.0.2'],
  both: ['93.184.216.34', '10.0.0.1'],
};
const resolver = new Resolver();
/** A name server that looks up IPv4 addresses by a name's first label (RFC 1035, 4.1). It never responds for `silent`. */
const nameServer = createSocket('udp4', (query, { port, address }) => {
  const label = query.toString('latin1', 13, 13 + query.readUInt8(12));
  if (label === 'silent') return;
  const question = query.subarray(12, query.indexOf(0, 12) + 5);
  const found = question.at(-3) === 1 ? (ZONE[label] ?? []) : [];
  const head = [...query.subarray(0, 2), 0x81, 0x80, 0, 1, 0, found.length, 0, 0, 0, 0];
  const records = found.flatMap((each) => [0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4, ...each.split('.').map(Number)]);
  nameServer.send(Buffer.from([...head, ...question, ...records]), port, address);
});

beforeAll(async () => {
  await new Promise<void>((resolve) => nameServer.bind(0, '127.0.0.1', resolve));
  resolver.setServers([`127.0.0.1:${String(nameServer.address().port)}`]);
});
afterAll(() => {
  resolver.cancel();
  nameServer.close();
});

const lookUp = (name: string) =>
  new Promise((resolve) => {
    publicLookup(resolver)(name, { all: true }, (error, addresses) => {
      resolve(error ?? addresses);
    });
  });

test.each([
  ['93.184.216.34', true],
  ['2606:4700:4700::1111', true],
  ['0.0.0.0', false],
  ['10.1.2.3', false],
  ['100.127.255.255', false],
  ['127.0.0.1', false],
  ['169.254.169.254', false],
  ['172.31.0.1', false],
  ['192.168.1.1', false],
  ['198.18.0.1', false],
  ['224.0.0.1', false],
  ['255.255.255.255', false],
  ['::', false],
  ['::1', false],
  ['::ffff:93.184.216.34', false],
  ['::ffff:127.0.0.1', false],
  ['64:ff9b::7f00:1', false],
  ['2001:db8::1', false],
  ['2002:7f00:1::', false],
  ['2001::1', false],
  ['fc00::1', false],
  ['fe80::1', false],
  ['ff02::1', false],
  ['example.org', false],
])('%s is public: %s', (address, expected) => {
  expect(isPublicAddress(address)).toBe(expected);
});

test.each([
  ['inner.example', 'not-public'],
  ['both.example', 'not-public'],
  ['none.example', 'unknown-host'],
])('refuses the name %s at connection time, not only at registration: %s', async (name, failure) => {
  expect(await lookUp(name)).toMatchObject({ failure, meaning: { of: 'host' } });
});

test('names whose name server never responds do not delay other lookups', async () => {
  const silent = Array.from({ length: 20 }, () => lookUp('silent.example'));
  expect(await Promise.race([...silent, lookUp('outer.example')])).toEqual([{ address: '93.184.216.34', family: 4 }]);
});

test('never connects to an internal address, by name or by IP', async () => {
  let reached = 0;
  const server = createServer((_, response) => {
    reached += 1;
    response.end();
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const dispatcher = publicAgent(resolver);
  for (const host of ['inner.example', '127.0.0.1', '[::1]', '[::ffff:127.0.0.1]']) {
    await expect(boundedPost({ url: `http://${host}:${String(port)}/`, headers: {}, body: '', dispatcher })).rejects.toMatchObject({
      failure: 'not-public',
    });
  }
  expect(reached).toBe(0);
  await dispatcher.destroy();
  await new Promise((resolve) => server.close(resolve));
});

test('gives a proxy only a checked address, never a name', async () => {
  const hosts: unknown[] = [];
  const server = createServer(({ headers }, response) => {
    hosts.push(headers.host);
    response.end();
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const proxy = await httpProxyTo(port);
  // One loopback address stands in for the public Internet.
  const dispatcher = publicAgent(resolver, proxySettings({ HTTP_PROXY: proxy.url }), (address) => address === '127.0.0.2');
  const post = (host: string) => boundedPost({ url: `http://${host}:${String(port)}/`, headers: {}, body: '', dispatcher });
  for (const host of ['inner.example', '127.0.0.1', '127.0.0.3', '[::ffff:127.0.0.1]'])
    await expect(post(host)).rejects.toMatchObject({ failure: 'not-public' });
  await expect(post('none.example')).rejects.toMatchObject({ failure: 'unknown-host' });
  await post('allowed.example');
  expect([proxy.tunnels, hosts]).toEqual([[`127.0.0.2:${String(port)}`], [`allowed.example:${String(port)}`]]);
  await dispatcher.destroy();
  proxy.close();
  await new Promise((resolve) => server.close(resolve));
});
