import { AdjustableClock } from '@safeguard/testing';
import { errors, exportJWK, generateKeyPair } from 'jose';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { KeySet } from './key-sets.js';

const jwk = await exportJWK((await generateKeyPair('ES256')).publicKey);
const clock = new AdjustableClock();
let published: string | undefined;
let fetchCount: number;
let keys: KeySet;
const server = createServer((_request, response) => {
  fetchCount += 1;
  response
    .writeHead(published === undefined ? 503 : 200, { connection: 'close' })
    .end(JSON.stringify({ keys: [{ ...jwk, kid: published }] }));
});
const lookUp = (kid: string): Promise<string> =>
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
  await lookUp('old');
  fetchCount = 0;
});

test('a newly published key is accepted, and lookups of forged keys share its fetch', async () => {
  published = 'new';
  expect(await Promise.all(['new', 'a', 'b'].map(lookUp))).toEqual(['known', 'unknown', 'unknown']);
  expect(fetchCount).toBe(1);
});

test('a key published during a fetch is accepted too', async () => {
  clock.advance({ minutes: 1 });
  const late = new Promise((resolve) => {
    server.once('request', () => {
      published = 'new';
      clock.advance({ minutes: 1 });
      resolve(lookUp('new'));
    });
  });
  expect([await lookUp('forged'), await late, fetchCount]).toEqual(['unknown', 'known', 2]);
});

test('a withdrawn key is rejected after five minutes', async () => {
  published = 'new';
  clock.advance({ minutes: 5 });
  expect(await lookUp('old')).toBe('unknown');
});

test('an unreachable issuer’s keys stay valid for an hour, without a fetch for every token', async () => {
  published = undefined;
  clock.advance({ minutes: 59 });
  for (let token = 0; token < 20; token += 1) expect(await lookUp('old')).toBe('known');
  expect(fetchCount).toBe(1);
  const unseen = lookUp('new');
  clock.advance({ minutes: 1 });
  expect(await Promise.all([unseen, lookUp('old')])).toEqual(['away', 'away']);
});
