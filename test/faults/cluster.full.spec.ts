import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { until } from '@safeguard/testing';
import { stopChild } from '../../deploy/local/runtime/processes.mjs';
import { createVhost, evaluate, startBroker } from '../../deploy/local/servers/rabbitmq.mjs';
import type { Broker } from '../../deploy/local/servers/rabbitmq.mjs';
import { register, tally } from './load.js';
import { RunningSystem } from './running-system.js';
import { isReady, startSecondReplicas } from './second-replicas.js';

const COUNT = 1_000;
const folder = mkdtempSync(join(tmpdir(), 'safeguard-cluster-'));
const nodes: Broker[] = [];
let system: RunningSystem;
let replicas: Awaited<ReturnType<typeof startSecondReplicas>>;

beforeAll(async () => {
  nodes.push(await startBroker({ dataDir: join(folder, 'first') }));
  for (const name of ['second', 'third'])
    nodes.push(await startBroker({ dataDir: join(folder, name), node: `${name}@localhost`, joins: nodes[0].control }));
  await createVhost('safeguard', nodes[0].control);
  // The third node gets every connection and leads every queue, so it is the worst one to lose.
  const failover = [nodes[0], nodes[1]].map(({ port }) => `127.0.0.1:${port}`).join(',');
  const env = { AMQP_URL: `${nodes[2].url}/safeguard?failover=${failover}`, REINTEGRATION_PARTNER_DEMONSTRATION_PLACES: '5000' };
  system = await RunningSystem.start({ env });
  replicas = await startSecondReplicas(system);
}, 900_000);

afterAll(async () => {
  await Promise.all(Object.values((replicas as typeof replicas | undefined) ?? {}).map((replica) => stopChild(replica.process)));
  await (system as RunningSystem | undefined)?.remove();
  for (const node of nodes.reverse()) await node.kill();
  rmSync(folder, { recursive: true, force: true });
});

const ofQueues = (expression: string) =>
  evaluate(nodes[0].control, `lists:usort([${expression} || Q <- rabbit_amqqueue:list(), amqqueue:get_type(Q) =:= rabbit_quorum_queue]).`);

test(`a broker node and two replicas die during ${COUNT} registrations: each is stored once and reviewed once`, async () => {
  expect(await ofQueues('{length(maps:get(nodes, amqqueue:get_type_state(Q)))}')).toBe('[{3}]');
  expect(await ofQueues('element(2, amqqueue:get_pid(Q))')).toMatch(/^\['?third@localhost'?\]$/);

  const killed = [replicas.intake, replicas['country-risk']];
  const onDone = (done: number) => {
    if (done === COUNT * 0.3) nodes[2].process.kill('SIGKILL');
    if (done === COUNT * 0.6) for (const replica of killed) replica.process.kill('SIGKILL');
  };
  await register(system, 'cluster', COUNT, onDone, [system.address, replicas.gateway.address]);

  const all = {
    returns: COUNT,
    reviewedOtherThanOnce: 0,
    askedOtherThanOnce: 0,
    alertedOtherThanOnce: 0,
    awaitingSupport: COUNT,
    onTheWay: 0,
    deadLetters: 0,
    unsent: 0,
  };
  const isSettled = async () => JSON.stringify(await tally(system, 'cluster')) === JSON.stringify(all);
  await until(isSettled, 180_000).catch(() => undefined);
  expect(await tally(system, 'cluster')).toEqual(all);

  expect([nodes[2], ...killed].map((each) => each.process.signalCode)).toEqual(['SIGKILL', 'SIGKILL', 'SIGKILL']);
  await system.ready();
  for (const survivor of [replicas['reintegration-partner'], replicas.notification]) expect(await isReady(survivor)).toBe(true);
  expect(system.terminal()).not.toContain('ended unexpectedly');
});
