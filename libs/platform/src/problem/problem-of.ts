import { HttpException } from '@nestjs/common';
import { constraintProblem } from './constraint-problems.js';
import { databaseErrorOf, isOutOfDiskSpace, isUnavailable } from './failure.js';
import { Problem } from './problem.js';

/** The problems for statuses that the framework raises. Its own texts quote paths and queries, so they are not passed on. */
const BY_STATUS: Readonly<Record<number, readonly [slug: string, detail: string]>> = {
  400: ['bad-request', 'The request cannot be read.'],
  401: ['invalid-token', 'A valid access token is needed.'],
  403: ['forbidden', 'Your roles do not allow this.'],
  404: ['not-found', 'This resource does not exist, or you do not have access to it.'],
  405: ['method-not-allowed', 'This resource does not support the method.'],
  406: ['not-acceptable', 'None of the accepted media types is available. Accept application/json.'],
  408: ['request-timeout', 'The request took too long to arrive.'],
  409: ['conflict', 'The request conflicts with the current record.'],
  412: ['revision-changed', 'The resource has changed since you read it. Reload it and try again.'],
  413: ['too-large', 'The request exceeds the size limit. Send less data at once.'],
  414: ['too-large', 'The URL exceeds the length limit.'],
  415: ['unsupported-media-type', 'The media type is not accepted here.'],
  422: ['invalid-fields', 'Some fields are invalid. Correct those listed in `errors`.'],
  428: ['revision-required', 'Send the revision that you read in the If-Match header.'],
  429: ['too-many-requests', 'Too many requests. Wait a moment and try again.'],
  431: ['too-large', 'The headers exceed the size limit.'],
  501: ['not-implemented', 'The server does not support this method.'],
  503: ['service-unavailable', 'A service is unavailable. Try again later, with the same Idempotency-Key.'],
  504: ['service-unavailable', 'A service did not respond in time. Check whether the change was made before you retry.'],
};

export function problemOfStatus(status: number): Problem {
  const known = BY_STATUS[status];
  if (known !== undefined) return withRetry(new Problem(known[0], status, known[1]));
  if (status >= 400 && status < 500) return new Problem('bad-request', status, 'The request cannot be read.');
  return new Problem('internal-error', 500, 'An internal error occurred. Give the operator the `instance` value to trace it.');
}

function withRetry(problem: Problem): Problem {
  return problem.status === 503 ? problem.withHeaders({ 'retry-after': '1' }) : problem;
}

/** Maps a caller's mistake that only the database noticed. It is never a 500, because a value that PostgreSQL cannot read is bad input. */
function ofDatabase(error: unknown): Problem | undefined {
  const state = databaseErrorOf(error);
  if (state === undefined) return undefined;
  const known = constraintProblem(state.constraint);
  if (known !== undefined) return known;
  switch (true) {
    case state.code === '23505' || state.code === '23503' || state.code === '23P01' || state.code === '23001':
      return problemOfStatus(409);
    case state.code.startsWith('23') || state.code === '44000':
      return new Problem('invalid-value', 422, 'A value violates a database constraint.');
    case state.code.startsWith('22') || state.code.startsWith('54'):
      return new Problem('invalid-value', 422, 'A value cannot be stored: out of range, too long or malformed.');
    case state.code === 'P0001' && state.constraint !== undefined:
      return problemOfStatus(409);
    case state.code === '42501':
      return problemOfStatus(403);
    default:
      return undefined;
  }
}

/** Fastify and its plugins raise errors with a status of their own. */
function statusOf(error: unknown): number | undefined {
  if (error instanceof HttpException) return error.getStatus();
  const { statusCode } = (error ?? {}) as { readonly statusCode?: unknown };
  return typeof statusCode === 'number' ? statusCode : undefined;
}

/** Converts any error to a problem. Problems pass unchanged, known errors are mapped, and anything else becomes a 500 without detail. */
export function problemOf(error: unknown): Problem {
  if (error instanceof Problem) return withRetry(error);
  if (isUnavailable(error) || isOutOfDiskSpace(error)) return problemOfStatus(503);
  return ofDatabase(error) ?? problemOfStatus(statusOf(error) ?? 500);
}
