import { SERVICES_OF_THE_MESH } from '@safeguard/contracts';
import { RabbitMqServer, requestResend } from '@safeguard/messaging';
import { until } from '@safeguard/testing';
import { createVhost, deleteVhost } from '../../deploy/local/servers/rabbitmq.mjs';
import { Probe, readyToSend } from '../../libs/messaging/test/harness.js';
import { inState, ready, takenAway } from './cases.js';
import { Mesh } from './mesh.js';

let mesh: Mesh;
beforeAll(async () => {
  mesh = await Mesh.start();
});
afterAll(() => mesh.stop());

const count = async (service: Parameters<Mesh['rows']>[0], table: string) => (await mesh.rows(service, `SELECT FROM ${table}`)).length;

async function waitingIn(queue: string): Promise<number> {
  const probe = await Probe.open(mesh.broker);
  const depth = await probe.depth(queue);
  await probe.close();
  return depth;
}

/** Every service is connected again and has resent what the broker lost, and all of it is handled. */
async function recovered(): Promise<void> {
  for (const service of SERVICES_OF_THE_MESH) {
    await readyToSend(mesh.within(service));
    await until(() => mesh.within(service).get(RabbitMqServer).consuming);
  }
  await mesh.settled();
}

test('a danger report that is queued when the broker is wiped still ends in its alert, and nothing happens twice', async () => {
  const subscription = { channel: 'email', address: 'mona@monitors.invalid' };
  expect((await mesh.send('mona.monitor', 'post', '/api/subscriptions', subscription)).status).toBe(201);
  const caseRef = await ready(mesh);
  await takenAway(mesh, caseRef);
  const report = (what: string, body: object) => mesh.send('carla.coordinator', 'post', `/api/returns/${caseRef}/${what}`, body);
  expect((await report('arrival', { condition: 'safe', at: mesh.clock.now().toISOString() })).status).toBe(201);
  await inState(mesh, caseRef, 'arrived');

  await Promise.all([mesh.stopService('intake'), mesh.stopService('notification')]);
  expect((await report('concern', { safety: 'threatened', retrafficking: 'none' })).status).toBe(201);
  await until(async () => (await count('reintegration-partner', 'outbox')) === 0);
  expect(await waitingIn('intake.events')).toBeGreaterThan(0);

  const vhost = new URL(mesh.broker).pathname.slice(1);
  await deleteVhost(vhost);
  await createVhost(vhost);
  for (const service of ['intake', 'notification'] as const) await mesh.startService(service);
  await mesh.restartService('gateway');

  const dangerAlerts = async () => {
    const { body } = await mesh.get('mona.monitor', '/api/alerts?limit=100');
    return body.items.filter((alert: { code: string; caseRef: string }) => alert.code === 'AL-19' && alert.caseRef === caseRef);
  };
  await until(async () => (await dangerAlerts()).length > 0);
  const timeline = async () => (await mesh.get('mona.monitor', `/api/returns/${caseRef}/timeline?limit=100`)).body.entries;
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
  expect(await requestResend(mesh.broker, 30_000)).toEqual([]);
  await recovered();
  expect(await effects()).toEqual(before);
  expect(await dangerAlerts()).toHaveLength(1);
  for (const service of SERVICES_OF_THE_MESH) expect(await count(service, 'dead_letter')).toBe(0);
});
