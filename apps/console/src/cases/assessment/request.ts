import { problemOf, slugOf } from '../../shared/api/problem.js';

const TIMEOUT_MS = 20_000;

/** Drafts are sent one after another, so a request that hangs would hold up all the others. */
export const withinTime = (): { readonly signal: AbortSignal } => ({ signal: AbortSignal.timeout(TIMEOUT_MS) });

/** Returns a response's body, or throws its problem. */
export function answerOf<T>({ data, error }: { readonly data?: T; readonly error?: unknown }): T {
  if (data === undefined) throw error;
  return data;
}

/** Checks whether somebody else changed the draft or the case first. */
export const isOvertaken = (error: unknown): boolean => slugOf(error) === 'draft-changed' || problemOf(error)?.status === 412;

/** Checks whether sending the same again would fail again. */
export function isRejected(error: unknown): boolean {
  const status = problemOf(error)?.status ?? 503;
  return status < 500 && ![401, 408, 429].includes(status) && !isOvertaken(error) && slugOf(error) !== 'csrf-token-required';
}
