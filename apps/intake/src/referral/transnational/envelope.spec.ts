import { randomBytes, randomUUID } from 'node:crypto';
import { openEnvelope, createEnvelope } from './envelope.js';
import type { RefusedEnvelope } from './envelope.js';
import { keysFrom } from './package-keys.js';

const [north, south, other] = [1, 2, 3].map(() => keysFrom(() => randomBytes(32)));
const issuedAt = new Date('2027-05-01T10:00:00Z');
const expiresAt = new Date('2027-05-31T10:00:00Z');
const message = { packageId: randomUUID(), issuedAt, expiresAt, body: { name: 'Zoë Canary' } };

const faultOf = (envelope: unknown, now = issuedAt) =>
  openEnvelope(envelope, [south], [north], now).then(
    () => 'opened',
    (error: unknown) => (error as RefusedEnvelope).fault,
  );

test('only the recipient reads the message, until it expires', async () => {
  const envelope = await createEnvelope(message, north, south);
  expect(await openEnvelope(envelope, [other, south], [other, north], issuedAt)).toEqual({ ...message, to: south, from: north });
  expect(Buffer.from(envelope.ciphertext, 'base64url').toString()).not.toMatch(/Canary|eyJ/);
  expect(await faultOf(envelope, new Date(expiresAt.getTime() - 1_000))).toBe('opened');
  expect(await faultOf(envelope, expiresAt)).toBe('expired');
});

test('a change to any part of the envelope is detected', async () => {
  const envelope = await createEnvelope(message, north, south);
  for (const [part, value] of Object.entries(envelope)) {
    const bytes = Buffer.from(value, 'base64url');
    bytes[3] ^= 1;
    expect([part, await faultOf({ ...envelope, [part]: bytes.toString('base64url') })]).toEqual([part, 'tampered']);
  }
});

test('a package for another recipient is refused, also when it is encrypted again to our key', async () => {
  expect(await faultOf(await createEnvelope(message, north, other))).toBe('misaddressed');
  expect(await faultOf(await createEnvelope(message, north, { ...other, encryptionKey: south.encryptionKey }))).toBe('misaddressed');
});

test('an unregistered sender is refused, also when it claims a registered key', async () => {
  expect(await faultOf(await createEnvelope(message, other, south))).toBe('unknown-sender');
  expect(await faultOf(await createEnvelope(message, { ...other, signingKey: north.signingKey }, south))).toBe('tampered');
});

test.each([null, 'text', [], { keys: [] }])('%j is not a package', async (value) => {
  expect(await faultOf(value)).toBe('unreadable');
});
