import type { Trace } from '../trace.js';

/** Names and attributes come from closed sets, such as route templates and message types. Never from a request or an error. */
export interface SpanDescription {
  readonly name: string;
  readonly kind: 'SERVER' | 'CONSUMER' | 'INTERNAL';
  readonly attributes?: Readonly<Record<string, string | number>>;
}

/** Work that has just ended. */
export interface FinishedSpan extends SpanDescription {
  readonly durationMs: number;
  readonly hasFailed: boolean;
}

export type SpanRecorder = (trace: Trace, span: FinishedSpan) => void;

/** Undefined while tracing is off. Call it as `recordSpan?.(…)`, which then does not even build the arguments. */
export let recordSpan: SpanRecorder | undefined;

export function setSpanRecorder(recorder: SpanRecorder | undefined): void {
  recordSpan = recorder;
}

/** Records `work` in each of the traces, because one batch of messages serves many. */
export async function inSpans<T>(traces: readonly Trace[], description: SpanDescription, work: () => Promise<T>): Promise<T> {
  const startedAt = performance.now();
  let hasFailed = true;
  try {
    const result = await work();
    hasFailed = false;
    return result;
  } finally {
    for (const trace of traces) recordSpan?.(trace, { ...description, durationMs: performance.now() - startedAt, hasFailed });
  }
}
