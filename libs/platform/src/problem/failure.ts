/** The details of a database error, gathered from the error and its causes. TypeORM wraps errors, while `pg` and Node carry the codes. */
export interface DatabaseError {
  readonly code: string;
  readonly constraint?: string;
}

interface Coded {
  readonly code?: unknown;
  readonly constraint?: unknown;
  readonly driverError?: unknown;
  readonly cause?: unknown;
  readonly errors?: unknown;
  readonly message?: unknown;
  readonly name?: unknown;
}

const SQLSTATE = /^[0-9A-Z]{5}$/;
const MAX_DEPTH = 6;

/** The error, what it wraps and what caused it, outermost first. */
function chainOf(error: unknown): Coded[] {
  const chain: Coded[] = [];
  const waiting: unknown[] = [error];
  while (waiting.length > 0 && chain.length < MAX_DEPTH) {
    const next = waiting.shift();
    if (typeof next !== 'object' || next === null || chain.includes(next)) continue;
    chain.push(next);
    const { driverError, cause, errors } = next as Coded;
    waiting.push(driverError, cause, ...(Array.isArray(errors) ? (errors as unknown[]).slice(0, 2) : []));
  }
  return chain;
}

/** Returns the SQLSTATE of an error from PostgreSQL. Node's own codes, such as EPIPE, do not count. */
export function databaseErrorOf(error: unknown): DatabaseError | undefined {
  for (const link of chainOf(error)) {
    if (typeof link.code === 'string' && SQLSTATE.test(link.code) && !/^E[A-Z]{4}$/.test(link.code)) {
      return { code: link.code, ...(typeof link.constraint === 'string' ? { constraint: link.constraint } : {}) };
    }
  }
  return undefined;
}

const UNREACHABLE = new Set(['ECONNREFUSED', 'ECONNRESET', 'EPIPE', 'ETIMEDOUT', 'ENOTFOUND', 'EAI_AGAIN', 'EHOSTUNREACH', 'ENETUNREACH']);
/** Error codes for running out of file descriptors, which also prevents opening a connection. */
const NO_DESCRIPTOR = new Set(['EMFILE', 'ENFILE']);
const NO_ROOM = new Set(['ENOSPC', 'EDQUOT', 'EROFS']);
const LOST_CONNECTION =
  /^(Connection terminated|Client has encountered a connection error|Client was closed|timeout exceeded when trying to connect|Cannot use a pool after calling end|Driver not Connected|Connection with .* not established)/i;
/**
 * The transient SQLSTATE codes: connection errors, insufficient resources, shutdown, and errors worth retrying later (serialization,
 * deadlock and timeouts).
 */
const TRANSIENT_STATE = /^(08|53|57P0|57014|55P03|40001|40P01|25006)/;

/** Thrown when this process temporarily cannot do valid work. The work waits, as it does for a database outage. */
export class Unavailable extends Error {
  override readonly name = 'Unavailable';
}

/** Whether a database, broker or peer service is unavailable. The request itself is fine and may succeed later. */
export function isUnavailable(error: unknown): boolean {
  const state = databaseErrorOf(error);
  if (state !== undefined) return TRANSIENT_STATE.test(state.code);
  return chainOf(error).some(
    (link) =>
      link instanceof Unavailable ||
      link.name === 'NoAnswer' ||
      (typeof link.code === 'string' && (UNREACHABLE.has(link.code) || NO_DESCRIPTOR.has(link.code))) ||
      (typeof link.message === 'string' && LOST_CONNECTION.test(link.message)),
  );
}

/**
 * Whether a volume is full or read-only. This is separate from `isUnavailable`, which pauses a whole lane, because stopping a return and
 * raising an alert need no disk volume.
 */
export const isOutOfDiskSpace = (error: unknown): boolean =>
  chainOf(error).some(({ code }) => typeof code === 'string' && NO_ROOM.has(code));
