import { AsyncLocalStorage } from 'node:async_hooks';
import { currentTrace, recordSpan, runInTrace, traceFrom } from '@safeguard/platform';
import type { Trace } from '@safeguard/platform';

interface Cause {
  readonly subject: string;
  readonly trace: Trace;
}

const causes = new AsyncLocalStorage<ReadonlyMap<string, Trace>>();

/** Runs the handling of a batch: each message has a trace of its own, the log lines carry the first. */
export function runWithCauses<T>(batch: readonly Cause[], work: () => T): T {
  const bySubject = new Map(batch.map(({ subject, trace }) => [subject, trace]));
  return causes.run(bySubject, () => runInTrace(batch[0]?.trace ?? traceFrom(undefined), work));
}

/**
 * The trace a new message continues: that of the incoming message about the same subject (a batch serves many cases at once),
 * else that of the request or message being handled, else a new one.
 */
export function traceFor(subject: string): Trace {
  return causes.getStore()?.get(subject) ?? currentTrace() ?? scheduledTrace();
}

/** A message that no request caused. The span gives its consumers a parent. */
function scheduledTrace(): Trace {
  const trace = traceFrom(undefined);
  recordSpan?.(trace, { name: 'scheduled work', kind: 'INTERNAL', durationMs: 0, hasFailed: false });
  return trace;
}
