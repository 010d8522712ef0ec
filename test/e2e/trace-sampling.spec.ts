import { randomBytes } from 'node:crypto';
import { recordSpan, startTracing } from '@safeguard/platform';
import { startCollector } from './trace-collector.js';

/** The ratio sampler keeps a trace according to its id. */
const TRACE_IDS = ['00000001', 'f0000000'].map((start) => start.padEnd(32, '0'));

test.each([
  [{}, TRACE_IDS],
  [{ OTEL_TRACES_SAMPLER: 'always_off' }, []],
  [{ OTEL_TRACES_SAMPLER: 'traceidratio', OTEL_TRACES_SAMPLER_ARG: '0.1' }, TRACE_IDS.slice(0, 1)],
])('the settings %j choose which traces are exported', async (settings, kept) => {
  const collector = await startCollector();
  const variables = { OTEL_EXPORTER_OTLP_ENDPOINT: collector.url, ...settings };
  Object.assign(process.env, variables);
  try {
    const stop = await startTracing('example');
    const span = { name: 'work', kind: 'INTERNAL', durationMs: 1, hasFailed: false } as const;
    for (const traceId of TRACE_IDS) recordSpan?.({ traceId, spanId: randomBytes(8).toString('hex'), sampled: true }, span);
    await stop();
    expect(collector.spans().map(({ traceId }) => traceId)).toEqual(kept);
  } finally {
    for (const name of Object.keys(variables)) Reflect.deleteProperty(process.env, name);
    collector.close();
  }
});
