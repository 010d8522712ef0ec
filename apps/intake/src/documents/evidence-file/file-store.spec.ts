import { randomBytes, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { Agent, getGlobalDispatcher, setGlobalDispatcher } from 'undici';
import { testBucket } from '../../../test/file-services.js';
import type { FileStore } from './file-store.js';
import { FolderStore } from './folder.store.js';
import { S3Store } from './s3.store.js';

const folder = mkdtempSync(join(tmpdir(), 'store-'));
// Sends all `fetch` requests through undici, as the running service does.
const [usual, agent] = [getGlobalDispatcher(), new Agent()];
beforeAll(() => {
  setGlobalDispatcher(agent);
});
afterAll(async () => {
  setGlobalDispatcher(usual);
  await agent.close();
  rmSync(folder, { recursive: true });
});

async function expectRoundTrip(store: FileStore): Promise<void> {
  const [fileId, bytes, path] = [randomUUID(), randomBytes(3_000_000), join(folder, randomUUID())];
  writeFileSync(path, bytes);
  await store.save(fileId, path);
  expect(existsSync(path)).toBe(false);
  const stream = await store.open(fileId);
  expect(stream !== undefined && (await buffer(stream)).equals(bytes)).toBe(true);
  await store.remove(fileId);
  await store.remove(fileId);
  expect(await store.open(fileId)).toBeUndefined();
}

test('a folder stores, returns and removes a file', () => expectRoundTrip(new FolderStore(folder)));

test('a bucket stores, returns and removes a file, using signed requests', async () => {
  const bucket = await testBucket('secret');
  const address = { url: bucket.url, region: 'eu-west-1', accessKeyId: 'AKIAEXAMPLE' };
  await expectRoundTrip(new S3Store({ ...address, secretAccessKey: 'secret' }));
  expect(bucket.refusals).toEqual([]);
  await expect(expectRoundTrip(new S3Store({ ...address, secretAccessKey: 'another' }))).rejects.toThrow();
  expect(bucket.refusals).not.toEqual([]);
  await bucket.close();
  await expect(new S3Store({ ...address, secretAccessKey: 'secret' }).open(randomUUID())).rejects.toThrow();
});

test('a bucket must start responding within the timeout, but a download may take longer', async () => {
  let download: ServerResponse | undefined;
  const server = createServer(({ url }, response) => {
    if (url?.endsWith('/slow') !== true) return;
    download = response;
    response.write('begun');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}/evidence`;
  const store = new S3Store({ url, region: 'eu-west-1', accessKeyId: 'AKIAEXAMPLE', secretAccessKey: 'secret' }, 500);
  try {
    const slow = await store.open('slow');
    const read = slow && buffer(slow).then(String, String);
    await expect(store.open('silent')).rejects.toMatchObject({ name: 'TimeoutError' });
    download?.end(' and ended');
    expect(await read).toBe('begun and ended');
  } finally {
    server.close().closeAllConnections();
  }
});

test('no file id can escape the folder', async () => {
  const store = new FolderStore(folder);
  for (const name of ['../../etc/passwd', '..', '/etc/passwd', `${randomUUID()}/..`])
    await expect(store.open(name)).rejects.toThrow('no id of a file');
});
