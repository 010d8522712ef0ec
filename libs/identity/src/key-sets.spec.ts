import { AdjustableClock } from '@safeguard/testing';
import { errors, exportJWK, generateKeyPair } from 'jose';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { KeySet } from './key-sets.js';

const jwk = await exportJWK((await generateKeyPair('ES256')).publicKey);
const clock = new AdjustableClock();
let published: string | undefined;
let readings: number;
let keys: KeySet;
const server = createServer((_request, response) => {
  readings += 1;
  response
    .writeHead(published === undefined ? 503 : 200, { connection: 'close' })
    .end(JSON.stringify({ keys: [{ ...jwk, kid: published }] }));
});
const look = (kid: string): Promise<string> =>
  Promise.resolve(keys.keyOf({ alg: 'ES256', kid }, { payload: '', signature: '' })).then(
    () => 'known',
    (error: unknown) => (error instanceof errors.JWKSNoMatchingKey ? 'unknown' : 'away'),
  );

beforeAll(() => new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve)));
afterAll(() => new Promise((resolve) => server.close(resolve)));
beforeEach(async () => {
  const issuer = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`;
  keys = new KeySet({ issuer, jwksUri: issuer }, clock);
  published = 'old';
  await look('old');
  readings = 0;
});

test('a key that was made a moment ago is no forgery, and forged ones share its reading', async () => {
  published = 'new';
  expect(await Promise.all(['new', 'a', 'b'].map(look))).toEqual(['known', 'unknown', 'unknown']);
  expect(readings).toBe(1);
});

test('nor is one that was made while the keys were on their way', async () => {
  clock.advance({ minutes: 1 });
  const late = new Promise((resolve) => {
    server.once('request', () => {
      published = 'new';
      clock.advance({ minutes: 1 });
      resolve(look('new'));
    });
  });
  expect([await look('forged'), await late, readings]).toEqual(['unknown', 'known', 2]);
});

test('a key that was withdrawn ends after five minutes', async () => {
  published = 'new';
  clock.advance({ minutes: 5 });
  expect(await look('old')).toBe('unknown');
});

test('the keys of an issuer that is away serve for an hour, and not every token asks it', async () => {
  published = undefined;
  clock.advance({ minutes: 59 });
  for (let token = 0; token < 20; token += 1) expect(await look('old')).toBe('known');
  expect(readings).toBe(1);
  const unseen = look('new');
  clock.advance({ minutes: 1 });
  expect(await Promise.all([unseen, look('old')])).toEqual(['away', 'away']);
});
