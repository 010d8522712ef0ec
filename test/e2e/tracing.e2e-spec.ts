import { startTracing } from '@safeguard/platform';
import { until } from '@safeguard/testing';
import { baselineCase, waitForState } from './cases.js';
import { TestSystem } from './test-system.js';
import { startCollector } from './trace-collector.js';

const CANARY = 'zqxjkvbwyp';
const TRACE = '4bf92f3577b34da6a3ce929d0e0e4736';
const CALLER = '00f067aa0ba902b7';

const collector = await startCollector();
const { exports, spans } = collector;
let system: TestSystem;
let caseRef: string;

beforeAll(async () => {
  system = await TestSystem.start();
  process.env['OTEL_EXPORTER_OTLP_ENDPOINT'] = collector.url;
  process.env['OTEL_BSP_SCHEDULE_DELAY'] = '50';
  const stopTracing = await startTracing('all-services');
  try {
    const identity = { names: [{ given: CANARY, family: CANARY }], birthDate: '2001-05-06' };
    const body = JSON.stringify({ ...baselineCase(system), persons: [{ role: 'principal', ageBand: '21-29', identity }] });
    const headers = { 'content-type': 'application/json', 'user-agent': CANARY, tracestate: `name=${CANARY}`, baggage: `name=${CANARY}` };
    const traced = { ...headers, 'idempotency-key': `${CANARY}-${CANARY}`, traceparent: `00-${TRACE}-${CALLER}-01` };
    ({ caseRef } = (await system.raw('olga.officer', 'post', '/api/returns', body, traced)).body);
    await waitForState(system, caseRef, 'awaiting-support');
    for (const path of [`/api/returns/${CANARY}`, `/api/returns?${CANARY}=${CANARY}`, `/api/${CANARY}`, '/health/ready', '/metrics'])
      await system.get('olga.officer', path);
    await system.send('olga.officer', 'post', '/api/returns', { [CANARY]: CANARY });
    await until(() => spans().some(({ name }) => name === 'process risk-review.completed'));
  } finally {
    await stopTracing();
    delete process.env['OTEL_EXPORTER_OTLP_ENDPOINT'];
    delete process.env['OTEL_BSP_SCHEDULE_DELAY'];
  }
});
afterAll(async () => {
  await system.stop();
  collector.close();
});

test('one trace leads from the caller through gateway and intake, over the broker to the review, and back', () => {
  const trace = spans().filter(({ traceId }) => traceId === TRACE);
  const pathTo = (spanId: string): string[] => {
    const span = trace.find((each) => each.spanId === spanId);
    return span === undefined ? [spanId] : [...pathTo(span.parentSpanId), span.name];
  };
  expect(trace.map(({ spanId }) => pathTo(spanId))).toContainEqual([
    CALLER,
    'POST /api/returns',
    'POST /api/returns',
    'process return.submitted',
    'process risk-review.completed',
  ]);
});

test('spans hold route templates, and nothing from a URL, header, body or error', () => {
  const names = spans().map(({ name }) => name);
  expect(names).toContain('GET /api/returns/:caseRef');
  expect(names.filter((name) => /health|metrics/.test(name))).toEqual([]);
  for (const secret of [CANARY, caseRef, 'olga', 'authority-north', '127.0.0.1']) expect(exports.join()).not.toContain(secret);
  expect(new Set(spans().flatMap(({ attributes }) => attributes.map(({ key }) => key)))).toEqual(
    new Set([
      ...['http.request.method', 'http.response.status_code', 'http.route'],
      ...['messaging.system', 'messaging.operation.type', 'messaging.destination.name', 'messaging.batch.message_count'],
    ]),
  );
});
