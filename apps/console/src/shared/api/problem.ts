import type { components } from './schema.js';

/** An answer of ours that says why something was refused (RFC 9457); anything else that a call can fail with has no `type`. */
export type Problem = components['schemas']['Problem'];

export function problemOf(error: unknown): Problem | undefined {
  return typeof error === 'object' && error !== null && 'status' in error && 'type' in error ? (error as Problem) : undefined;
}

/** Last part of the type: `not-cleared` of `/problems/not-cleared`. */
export const slugOf = (error: unknown): string | undefined => problemOf(error)?.type.split('/').pop();
