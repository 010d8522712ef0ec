import { HttpException } from '@nestjs/common';
import { constraintProblem } from './constraint-problems.js';
import { databaseErrorOf, isOutOfRoom, isUnavailable } from './failure.js';
import { Problem } from './problem.js';

/** Answers for statuses that the framework raises; its own texts quote paths and queries, so they are not passed on. */
const BY_STATUS: Readonly<Record<number, readonly [slug: string, detail: string]>> = {
  400: ['bad-request', 'The request cannot be read.'],
  401: ['invalid-token', 'A valid access token is needed.'],
  403: ['forbidden', 'Your roles do not allow this.'],
  404: ['not-found', 'There is nothing here that you may see.'],
  405: ['method-not-allowed', 'This resource does not know the method.'],
  406: ['not-acceptable', 'None of the accepted media types is produced.'],
  408: ['request-timeout', 'The request took too long to arrive.'],
  409: ['conflict', 'The request conflicts with what is on record.'],
  412: ['revision-changed', 'It changed since you read it.'],
  413: ['too-large', 'The request is larger than accepted.'],
  414: ['too-large', 'The address is longer than accepted.'],
  415: ['unsupported-media-type', 'The media type is not accepted here.'],
  422: ['invalid-fields', 'Some fields break a rule.'],
  428: ['revision-required', 'Say with If-Match which revision you read.'],
  429: ['too-many-requests', 'Too many requests; wait a little.'],
  431: ['too-large', 'The headers are larger than accepted.'],
  501: ['not-implemented', 'The server does not know this method.'],
  503: ['service-unavailable', 'A part of the system is away. Try again later, with the same Idempotency-Key.'],
  504: ['service-unavailable', 'A part of the system did not answer in time. Look before you repeat.'],
};

export function problemOfStatus(status: number): Problem {
  const known = BY_STATUS[status];
  if (known !== undefined) return withRetry(new Problem(known[0], status, known[1]));
  if (status >= 400 && status < 500) return new Problem('bad-request', status, 'The request cannot be read.');
  return new Problem('internal-error', 500, 'Something went wrong here. Operators find it under the instance.');
}

function withRetry(problem: Problem): Problem {
  return problem.status === 503 ? problem.withHeaders({ 'retry-after': '1' }) : problem;
}

/** What a caller did that only the database noticed. Never 500: a value that PostgreSQL cannot read is bad input. */
function ofDatabase(error: unknown): Problem | undefined {
  const state = databaseErrorOf(error);
  if (state === undefined) return undefined;
  const known = constraintProblem(state.constraint);
  if (known !== undefined) return known;
  switch (true) {
    case state.code === '23505' || state.code === '23503' || state.code === '23P01' || state.code === '23001':
      return problemOfStatus(409);
    case state.code.startsWith('23') || state.code === '44000':
      return new Problem('invalid-value', 422, 'A value breaks a rule of the record.');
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

/** Any failure as an answer: a problem as it is, the known ones by name, everything else 500 without detail. */
export function problemOf(error: unknown): Problem {
  if (error instanceof Problem) return withRetry(error);
  if (isUnavailable(error) || isOutOfRoom(error)) return problemOfStatus(503);
  return ofDatabase(error) ?? problemOfStatus(statusOf(error) ?? 500);
}
