import { AsyncLocalStorage } from 'node:async_hooks';
import { randomBytes } from 'node:crypto';

/** Position in a distributed trace (W3C Trace Context). */
export interface Trace {
  readonly traceId: string;
  readonly spanId: string;
  /** The caller's span, if a `traceparent` named one. */
  readonly parentSpanId?: string | undefined;
  readonly sampled: boolean;
  /** The network of the request's client. Absent for a broker message. */
  readonly client?: string | undefined;
}

const TRACEPARENT = /^00-(?!0{32})([0-9a-f]{32})-(?!0{16})([0-9a-f]{16})-([0-9a-f]{2})$/;
const storage = new AsyncLocalStorage<Trace>();

let pool = Buffer.alloc(0);
/** Takes random hex from a pool, because a system call per request would be too expensive for these ids. */
function randomHex(bytes: number): string {
  if (pool.length < bytes) pool = randomBytes(4096);
  const hex = pool.toString('hex', 0, bytes);
  pool = pool.subarray(bytes);
  return hex;
}

/** Continues the trace of a `traceparent`, or begins one when there is none or it is malformed. */
export function traceFrom(traceparent: unknown): Trace {
  const parts = typeof traceparent === 'string' ? TRACEPARENT.exec(traceparent) : null;
  return {
    traceId: parts?.[1] ?? randomHex(16),
    spanId: randomHex(8),
    parentSpanId: parts?.[2],
    sampled: parts === null || (Number.parseInt(parts[3] ?? '0', 16) & 1) === 1,
  };
}

export function traceparentOf(trace: Trace): string {
  return `00-${trace.traceId}-${trace.spanId}-${trace.sampled ? '01' : '00'}`;
}

export function runInTrace<T>(trace: Trace, work: () => T): T {
  return storage.run(trace, work);
}

/** The trace of the request or message being handled; undefined in timers and at start. */
export function currentTrace(): Trace | undefined {
  return storage.getStore();
}
