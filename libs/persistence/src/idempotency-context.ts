import { AsyncLocalStorage } from 'node:async_hooks';
import { createHmac } from 'node:crypto';

/** Seals what is remembered, in a service whose answers hold secrets: a dump of the database must not show them. */
export interface AnswerSeal {
  seal(place: string, text: string): Buffer;
  open(place: string, sealed: Buffer): string;
}
/** Where a service provides its `AnswerSeal`; all its answers are sealed, so that none is forgotten. */
export const ANSWER_SEAL = Symbol('ANSWER_SEAL');

/** Keys the digest of a request, in a service whose requests hold secrets: a plain one confirms a guess. By every key, the newest first. */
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
  /** Over method, path and body: the same key with another request is an error of the client. */
  readonly digest: string;
  /** The same by every key and by none, to know again what was remembered under an older key or by an earlier version. */
  readonly knownAs: readonly string[];
  readonly seal: AnswerSeal | undefined;
  remembered: boolean;
}

const storage = new AsyncLocalStorage<PendingIdempotency>();

export const withIdempotency = <T>(pending: PendingIdempotency, handle: () => T): T => storage.run(pending, handle);
export const currentIdempotency = (): PendingIdempotency | undefined => storage.getStore();

const placeOf = ({ organisation, userId, key }: PendingIdempotency): string => `answer:${organisation}:${userId}:${key}`;

/** An answer as it is stored: JSON. */
export function storedAnswer(pending: PendingIdempotency, answer: unknown): string {
  const text = JSON.stringify(answer ?? null);
  return pending.seal === undefined ? text : JSON.stringify({ sealed: pending.seal.seal(placeOf(pending), text).toString('base64') });
}

export function openedAnswer(pending: PendingIdempotency, stored: unknown): unknown {
  const { sealed } = (stored ?? {}) as { readonly sealed?: string };
  // While a service is replaced by a newer one, the older still remembers in the clear.
  if (pending.seal === undefined || sealed === undefined) return stored;
  return JSON.parse(pending.seal.open(placeOf(pending), Buffer.from(sealed, 'base64'))) as unknown;
}

export const IDEMPOTENCY_COLUMNS = 'organisation, user_id, key, request_digest, answer';
