import { SERVICE_NAMES } from '@safeguard/contracts';
import { RabbitMqServer, requestResend } from '@safeguard/messaging';
import { until } from '@safeguard/testing';
import { createVhost, deleteVhost } from '../../deploy/local/servers/rabbitmq.mjs';
import { Probe, readyToSend } from '../../libs/messaging/test/harness.js';
import { waitForState, createReadyCase, recordEarlyRemoval } from './cases.js';
import { TestSystem } from './test-system.js';

let system: TestSystem;
beforeAll(async () => {
  system = await TestSystem.start();
});
afterAll(() => system.stop());

const count = async (service: Parameters<TestSystem['rows']>[0], table: string) =>
  (await system.rows(service, `SELECT FROM ${table}`)).length;

async function waitingIn(queue: string): Promise<number> {
  const probe = await Probe.open(system.broker);
  const depth = await probe.depth(queue);
  await probe.close();
  return depth;
}

/** Waits until every service has reconnected and resent what the broker lost, and all messages are handled. */
async function recovered(): Promise<void> {
  for (const service of SERVICE_NAMES) {
    await readyToSend(system.within(service));
    await until(() => system.within(service).get(RabbitMqServer).consuming);
  }
  await system.settled();
}

test('a danger report that is queued when the broker is wiped still raises its alert, and nothing happens twice', async () => {
  const subscription = { channel: 'email', address: 'mona@monitors.invalid' };
  expect((await system.send('mona.monitor', 'post', '/api/subscriptions', subscription)).status).toBe(201);
  const caseRef = await createReadyCase(system);
  await recordEarlyRemoval(system, caseRef);
  const report = (what: string, body: object) => system.send('carla.coordinator', 'post', `/api/returns/${caseRef}/${what}`, body);
  expect((await report('arrival', { condition: 'safe', at: system.clock.now().toISOString() })).status).toBe(201);
  await waitForState(system, caseRef, 'arrived');

  await Promise.all([system.stopService('intake'), system.stopService('notification')]);
  expect((await report('concern', { safety: 'threatened', retrafficking: 'none' })).status).toBe(201);
  await until(async () => (await count('reintegration-partner', 'outbox')) === 0);
  expect(await waitingIn('intake.events')).toBeGreaterThan(0);

  const vhost = new URL(system.broker).pathname.slice(1);
  await deleteVhost(vhost);
  await createVhost(vhost);
  for (const service of ['intake', 'notification'] as const) await system.startService(service);
  await system.restartService('gateway');

  const dangerAlerts = async () => {
    const { body } = await system.get('mona.monitor', '/api/alerts?limit=100');
    return body.items.filter((alert: { code: string; caseRef: string }) => alert.code === 'AL-19' && alert.caseRef === caseRef);
  };
  await until(async () => (await dangerAlerts()).length > 0);
  const timeline = async () => (await system.get('mona.monitor', `/api/returns/${caseRef}/timeline?limit=100`)).body.entries;
  await until(async () => (await timeline()).some(({ kind }: { kind: string }) => kind === 'arrival-concern'));
  await recovered();

  const effects = async () => ({
    timeline: (await timeline()).length,
    alerts: await count('notification', 'alert'),
    deliveries: await count('notification', 'delivery'),
    reviews: await count('country-risk', 'risk_review'),
    requests: await count('reintegration-partner', 'support_request'),
  });
  const before = await effects();
  expect(before.deliveries).toBeGreaterThan(0);
  expect(await requestResend(system.broker, 30_000)).toEqual([]);
  await recovered();
  expect(await effects()).toEqual(before);
  expect(await dangerAlerts()).toHaveLength(1);
  for (const service of SERVICE_NAMES) expect(await count(service, 'dead_letter')).toBe(0);
});
