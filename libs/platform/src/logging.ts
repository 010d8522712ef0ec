import { LoggerModule } from 'nestjs-pino';
import type { DynamicModule } from '@nestjs/common';
import { logDestination } from './log-destination.js';
import { currentTrace } from './trace.js';

const MAX_TEXT = 300;

/** What clients say of a connection that failed may hold its address with the password, or the token that was sent. */
const SECRETS = /(?<=:\/\/)[^\s/]+(?=@)|\beyJ[\w-]+\.[\w.-]+|(?<=\b(?:Bearer|Basic) )\S+/gi;

/** Mail hosts repeat whom a letter is for. */
const ADDRESSES = /(?<![\w.+:/-])[\w.+-]+@[\w.-]+\.[a-z]{2,}/gi;

/** Databases and parsers quote values, so quoted text never reaches the log. */
const unquoted = (text: string): string =>
  text
    .replace(SECRETS, '…')
    .replace(ADDRESSES, '…')
    .replace(/"[^"]*"?|'[^']{20,}'?/g, '"…"')
    .slice(0, MAX_TEXT);

const isErrorLike = (error: unknown): error is Error =>
  typeof error === 'object' && error !== null && 'message' in error && 'stack' in error;

/** Of an error only what says where and which rule: never parameters, rows, bodies or the values a message quotes. */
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

/** JSON lines on stdout: a fixed sentence and fields. Requests are counted in the metrics; no header, address or body is logged. */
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
      // Else pino-http serialises errors itself first, with everything they carry.
      wrapSerializers: false,
    },
  });
}
