import { AsyncLocalStorage } from 'node:async_hooks';
import { createHmac } from 'node:crypto';

/** Encrypts stored responses in a service whose responses hold secrets, so that a database dump does not reveal them. */
export interface AnswerCipher {
  encrypt(place: string, text: string): Buffer;
  decrypt(place: string, sealed: Buffer): string;
}
/** The token under which a service provides its `AnswerCipher`. All its stored responses are then encrypted, so that none is missed. */
export const ANSWER_CIPHER = Symbol('ANSWER_SEAL');

/**
 * Keys a request's digest in a service whose requests hold secrets, because a plain digest would confirm a guess. Returns one digest per
 * key, newest first.
 */
export type DigestKeying = (digest: string) => readonly string[];
export const DIGEST_KEYING = Symbol('DIGEST_KEYING');

export function keyedBy(source: { keysFor(purpose: 'requests'): readonly Uint8Array[] }): DigestKeying {
  return (digest) => source.keysFor('requests').map((key) => createHmac('sha256', key).update(digest).digest('hex'));
}

/** The Idempotency-Key of the request being handled. */
export interface PendingIdempotency {
  readonly organisation: string;
  readonly userId: string;
  readonly key: string;
  /** A digest of method, path and body. Reusing the key for another request is a client error. */
  readonly digest: string;
  /** The digest under every key, to recognise entries stored before a key rotation. */
  readonly knownAs: readonly string[];
  readonly seal: AnswerCipher | undefined;
  remembered: boolean;
}

const storage = new AsyncLocalStorage<PendingIdempotency>();

export const withIdempotency = <T>(pending: PendingIdempotency, handle: () => T): T => storage.run(pending, handle);
export const currentIdempotency = (): PendingIdempotency | undefined => storage.getStore();

const placeOf = ({ organisation, userId, key }: PendingIdempotency): string => `answer:${organisation}:${userId}:${key}`;

/** Returns a response as the JSON that is stored. */
export function storedAnswer(pending: PendingIdempotency, answer: unknown): string {
  const text = JSON.stringify(answer ?? null);
  return pending.seal === undefined ? text : JSON.stringify({ sealed: pending.seal.encrypt(placeOf(pending), text).toString('base64') });
}

export function decryptedAnswer(pending: PendingIdempotency, stored: unknown): unknown {
  if (pending.seal === undefined) return stored;
  const { sealed } = stored as { readonly sealed: string };
  return JSON.parse(pending.seal.decrypt(placeOf(pending), Buffer.from(sealed, 'base64'))) as unknown;
}

export const IDEMPOTENCY_COLUMNS = 'organisation, user_id, key, request_digest, answer';
