import type { components } from './schema.js';

/** An error response of this API (RFC 9457). Other failures have no `type`. */
export type Problem = components['schemas']['Problem'];

export function problemOf(error: unknown): Problem | undefined {
  return typeof error === 'object' && error !== null && 'status' in error && 'type' in error ? (error as Problem) : undefined;
}

/** Returns the last part of the type: `not-cleared` for `/problems/not-cleared`. */
export const slugOf = (error: unknown): string | undefined => problemOf(error)?.type.split('/').pop();
