import { createParamDecorator } from '@nestjs/common';
import type { ExecutionContext } from '@nestjs/common';
import { ApiHeader } from '@nestjs/swagger';
import type { FastifyRequest } from 'fastify';
import { Problem } from '../problem/problem.js';

type Headers = Readonly<Record<string, string | string[] | undefined>>;

const headersOf = (context: ExecutionContext): Headers => context.switchToHttp().getRequest<FastifyRequest>().headers;

/** Documents the header on the method whose parameter reads it. */
function documented(header: Parameters<typeof ApiHeader>[0]): ParameterDecorator {
  return (target, key) => {
    const descriptor = key === undefined ? undefined : Object.getOwnPropertyDescriptor(target, key);
    if (key !== undefined && descriptor !== undefined) (ApiHeader(header) as MethodDecorator)(target, key, descriptor);
  };
}

/**
 * Returns the revision in `If-Match`, written `"3"` or `3`. Throws 428 if it is absent, because an update must name the revision that it
 * read. Throws 400 if it is malformed.
 */
export function revisionOf(headers: Headers): number {
  const value = headers['if-match'];
  if (value === undefined) throw new Problem('revision-required', 428, 'Send the revision that you read in the If-Match header.');
  const digits = typeof value === 'string' ? /^(?:"([1-9]\d{0,8})"|([1-9]\d{0,8}))$/.exec(value) : null;
  if (digits === null) throw new Problem('bad-if-match', 400, 'If-Match must contain one revision, such as "3".');
  return Number(digits[1] ?? digits[2]);
}

export const optionalRevisionOf = (headers: Headers): number | undefined =>
  headers['if-match'] === undefined ? undefined : revisionOf(headers);

/** The error for a write that names no version, although it would replace another account's entry. `revision` is the current one. */
export const versionRequired = (parameter: string, revision?: number): Problem =>
  new Problem(
    'revision-required',
    428,
    `This would replace another account’s entry. Read it first, then resend with ${parameter}.`,
    revision === undefined ? {} : { revision },
  );

/** Returns the key that makes a repeated write harmless. It has up to 128 visible characters. */
export function idempotencyKeyOf(headers: Headers): string {
  const value = headers['idempotency-key'];
  if (value === undefined) throw new Problem('idempotency-key-required', 400, 'Send an Idempotency-Key with every write.');
  const key = typeof value === 'string' ? /^"?([\x21\x23-\x7e]{1,128})"?$/.exec(value)?.[1] : undefined;
  if (key === undefined) throw new Problem('bad-idempotency-key', 400, 'An Idempotency-Key has 1 to 128 visible ASCII characters.');
  return key;
}

export const IfMatch = createParamDecorator<undefined, number>(
  (_: undefined, context) => revisionOf(headersOf(context)),
  [
    documented({
      name: 'If-Match',
      required: true,
      description: 'The revision that you last read, in quotes: "3".',
      schema: { type: 'string' },
    }),
  ],
);

/**
 * An optional `If-Match` header, for a write that often only appends. If the write would replace data and the header is missing, the
 * service throws `versionRequired`.
 */
export const OptionalIfMatch = createParamDecorator<undefined, number | undefined>(
  (_: undefined, context) => optionalRevisionOf(headersOf(context)),
  [
    documented({
      name: 'If-Match',
      required: false,
      description: 'The revision that you last read. An outdated one is refused. Required to replace another account’s entry.',
      schema: { type: 'string' },
    }),
  ],
);

export const IdempotencyKey = createParamDecorator<undefined, string>(
  (_: undefined, context) => idempotencyKeyOf(headersOf(context)),
  [
    documented({
      name: 'Idempotency-Key',
      required: true,
      description: 'Repeating a request with the same key and body returns the same response and has no further effect.',
      schema: { type: 'string', maxLength: 128 },
    }),
  ],
);
