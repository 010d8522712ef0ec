import { databaseErrorOf, isUnavailable } from '@safeguard/platform';

/** Thrown for a message that no retry can fix. It is dead-lettered at once. */
export class Reject extends Error {
  constructor(
    message: string,
    readonly reason: DeathReason = 'rejected',
    options?: ErrorOptions,
  ) {
    super(message, options);
    this.name = 'Reject';
  }
}

/** The dead-letter reasons that are detected before any handler runs. */
export const UNATTEMPTED = ['unreadable', 'invalid-envelope', 'unknown-type', 'unknown-version', 'invalid'] as const;
/** Why a message is a dead letter. The set is closed, because operators filter by it and the console explains each reason. */
export const DEATH_REASONS = [
  ...UNATTEMPTED,
  'rejected',
  'unknown-case',
  'database',
  'timed-out',
  'retries-exhausted',
  'delivery-limit',
  'broker',
] as const;
export type DeathReason = (typeof DEATH_REASONS)[number];

/** Thrown when a handler does not finish in time. */
export class TimedOut extends Error {
  override readonly name = 'TimedOut';
}

/** Classifies the error that exhausted the retries, so that an operator knows where to look. */
export function exhaustionReasonOf(error: unknown): DeathReason {
  if (error instanceof TimedOut) return 'timed-out';
  return databaseErrorOf(error) === undefined ? 'retries-exhausted' : 'database';
}

/** Thrown when a question gets no reliable answer: it was unroutable, timed out or refused, or the answer was invalid. */
export class NoAnswer extends Error {
  constructor(
    readonly reason: 'timeout' | 'unroutable' | 'disconnected' | 'failed' | 'invalid-answer' | 'stopping',
    detail: string,
  ) {
    super(detail);
    this.name = 'NoAnswer';
  }
}

/**
 * The SQLSTATE codes of infrastructure failures: connection errors, insufficient resources, shutdown, failover and errors that the database
 * asks to retry. A statement timeout counts as the message's own failure.
 */
const INFRASTRUCTURE_STATE = /^(08|53|57P0|25006|40001|40P01)/;

/** Whether the error is one that pauses the consumer and never counts against a message. */
export function isInfrastructureFailure(error: unknown): boolean {
  const database = databaseErrorOf(error);
  if (database !== undefined) return INFRASTRUCTURE_STATE.test(database.code);
  return !(error instanceof NoAnswer) && isUnavailable(error);
}

/** Whether a pipe rejected the input, which is permanent. Any other HTTP-like status may be temporary. */
export function isRefusedInput(error: unknown): boolean {
  if (typeof error !== 'object' || error === null) return false;
  const { status } = error as { status?: unknown };
  return status === 400 || status === 422;
}

const MAX_TEXT = 600;

/**
 * Describes an error for operators in one line, without stack or values. Databases quote rows in their messages, so only their code and
 * constraint are used.
 */
export function failureText(error: unknown): string {
  const database = databaseErrorOf(error);
  if (database !== undefined) {
    return `database error ${database.code}${database.constraint === undefined ? '' : ` (${database.constraint})`}`;
  }
  if (!(error instanceof Error)) return 'an error that is none';
  const text = error.message.split('\n', 1)[0] ?? '';
  return `${error.name}: ${text}`.slice(0, MAX_TEXT);
}
