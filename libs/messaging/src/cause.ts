import { AsyncLocalStorage } from 'node:async_hooks';
import { currentTrace, recordSpan, runInTrace, traceFrom } from '@safeguard/platform';
import type { Trace } from '@safeguard/platform';

interface Cause {
  readonly subject: string;
  readonly trace: Trace;
}

const causes = new AsyncLocalStorage<ReadonlyMap<string, Trace>>();

/** Runs a batch handler. Each message has its own trace, and log lines carry the first one. */
export function runWithCauses<T>(batch: readonly Cause[], work: () => T): T {
  const bySubject = new Map(batch.map(({ subject, trace }) => [subject, trace]));
  return causes.run(bySubject, () => runInTrace(batch[0]?.trace ?? traceFrom(undefined), work));
}

/**
 * Returns the trace that a new message continues. A batch serves many cases, so the trace of the incoming message with the same subject
 * takes priority. Falls back to the current request's or message's trace, then to a new trace.
 */
export function traceFor(subject: string): Trace {
  return causes.getStore()?.get(subject) ?? currentTrace() ?? scheduledTrace();
}

/** Starts a trace for a message that no request caused. The span gives its consumers a parent. */
function scheduledTrace(): Trace {
  const trace = traceFrom(undefined);
  recordSpan?.(trace, { name: 'scheduled work', kind: 'INTERNAL', durationMs: 0, hasFailed: false });
  return trace;
}
