import { createPublicKey, hash } from 'node:crypto';
import type { KeyObject } from 'node:crypto';

/** Signature types of C2SP signed-note: Ed25519 over the text, and a witness's timestamped cosignature. */
export const ED25519 = 0x01;
export const COSIGNATURE_V1 = 0x04;

/** A signer's public key and algorithm. The name and the key id together identify it. */
export interface VerifierKey {
  readonly name: string;
  readonly type: typeof ED25519 | typeof COSIGNATURE_V1;
  readonly keyId: Buffer;
  readonly publicKey: KeyObject;
}

const NAME = /^[^\s+]+$/u;

const rawOf = (publicKey: KeyObject): Buffer => Buffer.from(String(publicKey.export({ format: 'jwk' }).x), 'base64url');

export function verifierKey(name: string, type: VerifierKey['type'], publicKey: KeyObject): VerifierKey {
  if (!NAME.test(name)) throw new Error('the name of a key has spaces or a plus in it');
  const keyId = hash('sha256', Buffer.concat([Buffer.from(`${name}\n`), Buffer.of(type), rawOf(publicKey)]), 'buffer').subarray(0, 4);
  return { name, type, keyId, publicKey };
}

/** Encodes a key in its exchange format, `<name>+<key id>+<base64 of type and key>`. */
export const encodeVerifierKey = ({ name, type, keyId, publicKey }: VerifierKey): string =>
  `${name}+${keyId.toString('hex')}+${Buffer.concat([Buffer.of(type), rawOf(publicKey)]).toString('base64')}`;

/**
 * Parses a verifier key. Throws unless the text is exactly what `encodeVerifierKey` writes, so that a mistyped key cannot become a
 * different key.
 */
export function parseVerifierKey(text: string): VerifierKey {
  const [, name, , encoded] = /^([^\s+]+)\+([0-9a-f]{8})\+([A-Za-z0-9+/=]+)$/u.exec(text) ?? [];
  const bytes = Buffer.from(encoded ?? '', 'base64');
  const type = bytes[0];
  if (name === undefined || bytes.length !== 33 || (type !== ED25519 && type !== COSIGNATURE_V1)) throw new Error('not a verifier key');
  const publicKey = createPublicKey({ key: { kty: 'OKP', crv: 'Ed25519', x: bytes.subarray(1).toString('base64url') }, format: 'jwk' });
  const key = verifierKey(name, type, publicKey);
  if (encodeVerifierKey(key) !== text) throw new Error('the id of a verifier key does not belong to it');
  return key;
}
