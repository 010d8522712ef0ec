import { startCollector } from '../e2e/trace-collector.js';
import { RunningSystem } from './running-system.js';

test('the built services export traces under npm start, and flush them when they stop', async () => {
  const collector = await startCollector();
  const env = { OTEL_EXPORTER_OTLP_ENDPOINT: collector.url, OTEL_BSP_SCHEDULE_DELAY: '3600000' };
  const system = await RunningSystem.start({ env });
  try {
    const headers = { authorization: `Bearer ${await system.token('olga.officer')}` };
    const response = await fetch(`${system.address}/api/returns`, { headers });
    await response.text();
    await system.stop();
    const trace = collector.spans().filter(({ traceId }) => traceId === response.headers.get('x-request-id'));
    const [gateway, intake] = ['gateway', 'intake'].map((name) => trace.find(({ service }) => service === name));
    expect(gateway).toMatchObject({ name: 'GET /api/returns' });
    expect(intake).toMatchObject({ name: 'GET /api/returns', parentSpanId: gateway.spanId });
  } finally {
    await system.remove();
    collector.close();
  }
});
