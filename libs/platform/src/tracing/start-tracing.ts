import { setTimeout as pause } from 'node:timers/promises';
import { Logger } from '@nestjs/common';
import { ROOT_CONTEXT, SpanKind, SpanStatusCode, trace as traceApi } from '@opentelemetry/api';
import type { SpanExporter } from '@opentelemetry/sdk-trace';
import { loadConfig } from '../config.js';
import { VERSION } from '../version.js';
import { setSpanRecorder } from './spans.js';
import { TracingConfig } from './tracing.config.js';

/** How long a shutdown waits for spans to be flushed, in case the collector is unreachable. */
const FLUSH_MS = 2_000;

/** The SDK drops spans silently. This logs the first failure of each outage. */
function loggingFailures(exporter: SpanExporter): SpanExporter {
  let isFailing = false;
  return {
    export: (spans, done) => {
      exporter.export(spans, (result) => {
        if (result.error !== undefined && !isFailing)
          new Logger('Tracing').warn({ err: result.error }, 'the collector does not accept traces: check OTEL_EXPORTER_OTLP_ENDPOINT');
        isFailing = result.error !== undefined;
        done(result);
      });
    },
    shutdown: () => exporter.shutdown(),
  };
}

function shareKept({ OTEL_TRACES_SAMPLER: sampler, OTEL_TRACES_SAMPLER_ARG: ratio }: TracingConfig): number {
  if (sampler.endsWith('traceidratio')) return ratio;
  return sampler.endsWith('always_on') ? 1 : 0;
}

/**
 * Exports spans if a collector is set, and returns the function that flushes and stops the export. The SDK is loaded only then.
 * Nothing is instrumented automatically, so a span holds only what `recordSpan` is given.
 */
export async function startTracing(service: string): Promise<() => Promise<void>> {
  const config = loadConfig(TracingConfig);
  const hasCollector = (config.OTEL_EXPORTER_OTLP_ENDPOINT ?? config.OTEL_EXPORTER_OTLP_TRACES_ENDPOINT) !== undefined;
  if (!hasCollector || process.env['OTEL_SDK_DISABLED']?.toLowerCase() === 'true') return () => Promise.resolve();
  const { detectResources, resourceAttributesEnvDetector, resourceFromAttributes } = await import('@opentelemetry/resources');
  const { BatchSpanProcessor, ParentBasedSampler, TraceIdRatioBasedSampler, TracerProvider } = await import('@opentelemetry/sdk-trace');
  const { OTLPTraceExporter } = await import('@opentelemetry/exporter-trace-otlp-http');

  const identity = { 'service.namespace': 'return-safeguard', 'service.name': service, 'service.version': VERSION };
  // A span's ids are already in headers and log lines when it ends, so the SDK must not choose new ones.
  let ids = { traceId: '', spanId: '' };
  const root = new TraceIdRatioBasedSampler(shareKept(config));
  const exporter = loggingFailures(new OTLPTraceExporter());
  const provider = new TracerProvider({
    sampler: config.OTEL_TRACES_SAMPLER.startsWith('parentbased_') ? new ParentBasedSampler({ root }) : root,
    resource: detectResources({ detectors: [resourceAttributesEnvDetector] }).merge(resourceFromAttributes(identity)),
    idGenerator: { generateTraceId: () => ids.traceId, generateSpanId: () => ids.spanId },
    spanProcessors: [new BatchSpanProcessor({ exporter, scheduledDelayMillis: config.OTEL_BSP_SCHEDULE_DELAY })],
  });
  const tracer = provider.getTracer('return-safeguard', VERSION);

  setSpanRecorder((trace, { name, kind, attributes = {}, durationMs, hasFailed }) => {
    ids = trace;
    const { traceId, parentSpanId: spanId, sampled } = trace;
    const parent =
      spanId === undefined
        ? ROOT_CONTEXT
        : traceApi.setSpanContext(ROOT_CONTEXT, { traceId, spanId, traceFlags: Number(sampled), isRemote: true });
    const endTime = Date.now();
    const span = tracer.startSpan(name, { kind: SpanKind[kind], attributes, startTime: endTime - durationMs }, parent);
    if (hasFailed) span.setStatus({ code: SpanStatusCode.ERROR });
    span.end(endTime);
  });
  return async () => {
    setSpanRecorder(undefined);
    await Promise.race([provider.shutdown().catch(() => undefined), pause(FLUSH_MS, undefined, { ref: false })]);
  };
}
