import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from 'prom-client';
import { VERSION } from './version.js';

/** The registry behind `/metrics`. Labels are closed sets: no ids, no organisations. */
export const metrics = new Registry();

// The event loop's percentiles need a timer that wakes an idle service 100 times a second. They are left out, and their timer is slowed.
// `nodejs_eventloop_lag_seconds` is measured at each scrape, without that timer.
collectDefaultMetrics({ register: metrics, eventLoopMonitoringPrecision: 3_600_000 });
for (const figure of ['min', 'max', 'mean', 'stddev', 'p50', 'p90', 'p99'])
  metrics.removeSingleMetric(`nodejs_eventloop_lag_${figure}_seconds`);

new Gauge({
  name: 'safeguard_build_info',
  help: 'Always 1. The label names the version of Return Safeguard.',
  labelNames: ['version'] as const,
  registers: [metrics],
  collect(): void {
    this.set({ version: VERSION }, 1);
  },
});

export const httpDuration = new Histogram({
  name: 'http_request_duration_seconds',
  help: 'Time from the head of a request to the end of its answer, by route.',
  labelNames: ['method', 'route', 'status'] as const,
  buckets: [0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 10],
  registers: [metrics],
});

export const dueWorkFailures = new Counter({
  name: 'due_work_failures_total',
  help: 'Portions of due work that failed, and cases that were set aside, by task.',
  labelNames: ['task'] as const,
  registers: [metrics],
});

export const readinessCheckUp = new Gauge({
  name: 'readiness_check_up',
  help: 'The checks of /health/ready: 1 up, 0 down.',
  labelNames: ['check'] as const,
  registers: [metrics],
});
