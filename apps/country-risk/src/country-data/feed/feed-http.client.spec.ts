import { gzipSync } from 'node:zlib';
import { FeedServer } from '../../../test/feed-server.js';
import type { Publisher } from '../../../test/feed-server.js';
import { FeedHttpClient, HTTP_LIMITS } from './feed-http.client.js';

const NOW = new Date('2027-01-03T09:00:00Z');
let server: FeedServer;
beforeEach(async () => {
  server = await FeedServer.start();
});
afterEach(() => server.stop());

async function get(
  publisher: string | Publisher,
  { limits = {}, cached }: { limits?: object; cached?: Parameters<FeedHttpClient['get']>[1] } = {},
) {
  server.serve('feed', publisher);
  const client = new FeedHttpClient(() => NOW, { ...HTTP_LIMITS, ...limits });
  return client.get(new URL(`${server.origin}/feed?appname=secret`), cached, new AbortController().signal);
}
const answering =
  (status: number, headers = {}, body: string | Buffer = ''): Publisher =>
  (_, response) => {
    response.writeHead(status, headers).end(body);
  };

test('sends both validators and reuses the cached page after a 304', async () => {
  const cached = { etag: '"v1"', lastModified: NOW.toUTCString(), body: Buffer.from('old') };
  expect(await get(answering(304), { cached })).toBe(cached);
  expect(server.requests[0]?.headers).toMatchObject({ 'if-none-match': '"v1"', 'if-modified-since': NOW.toUTCString() });
});

test.each([
  ['7200', 7_200_000],
  ['Sun, 03 Jan 2027 12:00:00 GMT', 10_800_000],
  ['99999999999', 7 * 86_400_000],
  ['soon', 0],
])('reads Retry-After: %s and sends no second request', async (header, retryAfterMs) => {
  await expect(get(answering(429, { 'retry-after': header }))).rejects.toMatchObject({ kind: 'failed', retryAfterMs });
  expect(server.requests).toHaveLength(1);
});

test('repeats a request after a short Retry-After, a limited number of times', async () => {
  const busy = answering(503, { 'retry-after': '0' });
  expect(String((await get((url, response) => (server.requests.length < 2 ? busy(url, response) : 'news')))?.body)).toBe('news');
  await expect(get(busy)).rejects.toThrow('asking to retry');
});

test('limits the size after decompression', async () => {
  const packed = answering(200, { 'content-encoding': 'gzip' }, gzipSync('x'.repeat(5_000)));
  expect((await get(packed))?.body).toHaveLength(5_000);
  await expect(get(packed, { limits: { bytes: 1_000 } })).rejects.toThrow('more than 1000 bytes');
});

test('gives up on a body that never ends', async () => {
  const endless: Publisher = (_, response) => void response.writeHead(200).write('<rss>');
  await expect(get(endless, { limits: { requestMs: 100 } })).rejects.toThrow('no complete answer');
});

test('reports a broken connection without quoting the token', async () => {
  const failure = await get((_, response) => void response.destroy()).catch((error: unknown) => error);
  expect(failure).toMatchObject({ kind: 'failed', message: expect.stringMatching(/^The request to 127\.0\.0\.1:\d+ failed: [A-Z_]+\.$/) });
});

test('the feed client follows a redirect only within the same origin', async () => {
  const other = await FeedServer.start();
  try {
    server.serve('moved', 'news');
    expect(String((await get(answering(301, { location: '/moved' })))?.body)).toBe('news');
    await expect(get(answering(302, { location: `${other.origin}/feed` }))).rejects.toThrow('redirects to another origin');
    expect(other.requests).toEqual([]);
  } finally {
    await other.stop();
  }
});
