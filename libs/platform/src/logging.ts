import { LoggerModule } from 'nestjs-pino';
import type { DynamicModule } from '@nestjs/common';
import { logDestination } from './log-destination.js';
import { currentTrace } from './trace.js';

const MAX_TEXT = 300;

/** Matches secrets to redact. A client library's connection error may contain the URL with its password, or the token that was sent. */
const SECRETS = /(?<=:\/\/)[^\s/]+(?=@)|\beyJ[\w-]+\.[\w.-]+|(?<=\b(?:Bearer|Basic) )\S+/gi;

/** Matches e-mail addresses to redact, because mail servers repeat the recipient's address in their errors. */
const ADDRESSES = /(?<![\w.+:/-])[\w.+-]+@[\w.-]+\.[a-z]{2,}/gi;

/** Removes quoted text before logging, because databases and parsers quote values in their errors. */
const unquoted = (text: string): string =>
  text
    .replace(SECRETS, '…')
    .replace(ADDRESSES, '…')
    .replace(/"[^"]*"?|'[^']{20,}'?/g, '"…"')
    .slice(0, MAX_TEXT);

const isErrorLike = (error: unknown): error is Error =>
  typeof error === 'object' && error !== null && 'message' in error && 'stack' in error;

/** Reduces an error to its location and the violated rule. It never includes parameters, rows, bodies or quoted values. */
export function loggedError(error: unknown, depth = 0): unknown {
  if (!isErrorLike(error)) return { type: typeof error };
  const { code, constraint, table, slug, status } = error as unknown as Record<string, unknown>;
  const fields = Object.entries({ code, constraint, table, slug, status }).filter(([, value]) =>
    ['string', 'number'].includes(typeof value),
  );
  return {
    type: error.name,
    message: unquoted(error.message),
    ...Object.fromEntries(fields),
    stack: String(error.stack)
      .split('\n')
      .filter((line) => /^\s+at /.test(line))
      .slice(0, 12)
      .join('\n'),
    ...(error.cause === undefined || depth > 3 ? {} : { cause: loggedError(error.cause, depth + 1) }),
  };
}

/**
 * Logs JSON lines to stdout, each with a fixed message and fields. Requests are counted in the metrics, and no header, URL or body is
 * logged.
 */
export function loggingModule(level: string, service: string): DynamicModule {
  const stream = logDestination();
  return LoggerModule.forRoot({
    forRoutes: [],
    pinoHttp: {
      ...(stream === undefined ? {} : { stream }),
      level,
      base: { service },
      messageKey: 'message',
      timestamp: () => `,"time":"${new Date().toISOString()}"`,
      formatters: { level: (label) => ({ level: label }) },
      serializers: { err: (error: unknown) => loggedError(error) },
      mixin: () => {
        const trace = currentTrace();
        return trace === undefined ? {} : { traceId: trace.traceId };
      },
      autoLogging: false,
      // Otherwise pino-http would serialise errors first, with all their properties.
      wrapSerializers: false,
    },
  });
}
