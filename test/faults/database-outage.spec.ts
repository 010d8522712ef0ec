import { randomUUID } from 'node:crypto';
import type { DemoUserName } from '@safeguard/identity';
import { Clock, loadConfig, Schedule } from '@safeguard/platform';
import { DATABASE_ROLES, proxyTo, until } from '@safeguard/testing';
import type { ManualSchedule, Proxy } from '@safeguard/testing';
import { connect } from 'amqplib';
import supertest from 'supertest';
import { IntakeConfig } from '../../apps/intake/src/intake.config.js';
import { intakeOptions } from '../../apps/intake/src/intake.service-options.js';
import { KnownCards } from '../../apps/intake/src/oversight/person-page/known-cards.service.js';
import { KeptQueue } from '@safeguard/messaging';
import { serviceWithoutTimers } from '../../libs/messaging/test/drain.js';
import { caseOf, createReadyCase, dayFrom, flightToTirana, requestFor } from '../e2e/cases.js';
import { TestSystem } from '../e2e/test-system.js';
import type { Answer } from '../e2e/test-system.js';

const WORDS = 'Samira Quellhorn was threatened this morning.';
const SENDERS = ['escort', 'monitor', 'officer', 'card', 'partner', 'nobody'] as const;

let system: TestSystem;
let intakeNetwork: Proxy;
let partnerNetwork: Proxy;
/** The settings of an intake replica that reaches its databases directly. */
let direct: Record<string, string>;
const returns = {} as Record<(typeof SENDERS)[number], { caseRef: string; sheet: string }>;

const outcomeOf = ({ text }: { text: string }) => /data-outcome="([\w-]+)"/.exec(text)?.[1];
const tap = async (sheet: string, fields: Record<string, string>) => outcomeOf(await system.visitor(sheet, { fields }));
const act = (user: DemoUserName, caseRef: string, path: string, body: object, revision = 1): Promise<Answer> =>
  system.send(user, 'post', `/api/returns/${caseRef}/${path}`, body, revision);
const urgent = (code: string, step: string) => system.visitor('/api/info', { fields: { token: randomUUID(), code, step, text: WORDS } });

async function givenReturnsAtTheGate(): Promise<void> {
  const day = dayFrom(system, 21);
  const caseRefs: string[] = [];
  while (caseRefs.length < SENDERS.length) caseRefs.push(await createReadyCase(system));
  for (const caseRef of caseRefs) {
    await act('olga.officer', caseRef, 'decision', {
      outcome: 'approve',
      reasons: 'Every safeguard is satisfied and support is confirmed.',
    });
    await act('olga.officer', caseRef, 'notified', {
      told: ['person'],
      language: 'sq',
      understood: true,
      copyHandedOver: true,
      interpreter: 'register 14',
    });
  }
  await system.send('olga.officer', 'post', '/api/journeys', { legs: [flightToTirana(day, 15)], returns: caseRefs });
  await system.settled();
  await system.advance({ minutes: Math.round((Date.parse(`${day}T08:00:00Z`) - system.clock.now().getTime()) / 60_000) });
  for (const [index, caseRef] of caseRefs.entries()) {
    for (const kind of ['consent', 'fitness', 'litigation', 'papers-and-plan'])
      await act('olga.officer', caseRef, 'rechecks', { kind, outcome: 'holds' });
    const sheet = (await system.get('olga.officer', `/api/returns/${caseRef}/gate-sheets`)).body.sheets[0].path;
    returns[SENDERS[index]!] = { caseRef, sheet };
    await until(async () => (await tap(sheet, { action: 'check' })) === 'go', 20_000, 'the gate to say GO before the outage');
  }
}

beforeAll(async () => {
  system = await TestSystem.start({
    beforeStart: async (starting, settings) => {
      direct = { ...settings, DATABASE_URL: starting.database('intake').url('intake_acts') };
      const partnerUrl = starting.database('reintegration-partner').url(DATABASE_ROLES['reintegration-partner'][1]);
      intakeNetwork = await proxyTo(direct['DATABASE_URL']!);
      partnerNetwork = await proxyTo(partnerUrl);
      const through = ({ url }: Proxy, target: string) => Object.assign(new URL(target), { host: new URL(url).host }).href;
      Object.assign(settings, {
        INTAKE_DATABASE_URL: intakeNetwork.url,
        INTAKE_PROJECTIONS_DATABASE_URL: through(intakeNetwork, direct['INTAKE_PROJECTIONS_DATABASE_URL']!),
        INTAKE_WORKER_DATABASE_URL: through(intakeNetwork, direct['INTAKE_WORKER_DATABASE_URL']!),
        INTAKE_KEYS_DATABASE_URL: through(intakeNetwork, direct['INTAKE_KEYS_DATABASE_URL']!),
        REINTEGRATION_PARTNER_DATABASE_URL: partnerNetwork.url,
      });
    },
  });
  await givenReturnsAtTheGate();
});
afterAll(async () => {
  await system.stop();
  await Promise.all([intakeNetwork.close(), partnerNetwork.close()]);
});

test('stops, withdrawals and urgent requests survive silent database connections, and the gate never says GO after them', async () => {
  const { escort, monitor, officer, card, partner, nobody } = returns;
  const { personRef } = (await caseOf(system, card.caseRef)).body.persons[0];
  const { code } = (await act('olga.officer', card.caseRef, 'cards', { personRef })).body;
  await system.within('intake').get(KnownCards).refresh();
  const { id: requestId } = await requestFor(system, partner.caseRef);

  intakeNetwork.silence();
  partnerNetwork.silence();
  const [byEscort, byCard, cardForm, guessed, forged, invalid, ...byAccounts] = await Promise.all([
    tap(escort.sheet, { action: 'stop', reasons: WORDS }),
    urgent(code, 'send-urgent'),
    urgent(code, 'urgent'),
    urgent('1'.repeat(20), 'send-urgent'),
    tap(`${nobody.sheet}0`, { action: 'stop' }),
    act('olga.officer', nobody.caseRef, 'withdrawal', { by: 'nobody' }),
    act('mona.monitor', monitor.caseRef, 'stop', { reasons: WORDS }),
    // An outdated revision, which its sender cannot reload now.
    act('olga.officer', officer.caseRef, 'withdrawal', { by: 'person', reasons: WORDS }, 7),
    system.send('carla.coordinator', 'post', `/api/support-requests/${requestId}/withdrawal`, { reason: 'capacity' }),
    // This partner has no part in the case, which only the database knows.
    act('celia.coordinator', nobody.caseRef, 'stop', { reasons: WORDS }),
  ]);
  expect([byEscort, byCard.status, guessed.status, forged, invalid.status]).toEqual(['stop-kept', 202, 503, 'invalid-sheet', 422]);
  expect(cardForm.text).toContain('value="send-urgent"');
  expect(byAccounts.map(({ body }) => body.type)).toEqual(Array(4).fill('/problems/request-kept'));
  const queue = system.within('intake').get(KeptQueue);
  const waiting = await until(() => queue.waiting.length === 5 && queue.waiting);
  for (const { content } of waiting) {
    const parts = content.toString().split('.');
    expect(parts.map((part) => part + Buffer.from(part, 'base64url').toString()).join()).not.toMatch(/Quellhorn|\/api\//);
  }

  const healedAt = system.clock.now();
  intakeNetwork.mend();
  partnerNetwork.mend();
  const firstVerdict = (sheet: string) =>
    until(async () => {
      const outcome = await tap(sheet, { action: 'check' });
      return outcome !== undefined && outcome !== 'unknown' && outcome;
    });
  const verdicts = await Promise.all(SENDERS.map((sender) => firstVerdict(returns[sender].sheet)));
  expect(verdicts).toEqual(['stop', 'stop', expect.stringMatching(/^(stop|invalid-sheet)$/), 'stop', 'stop', 'go']);

  expect((await caseOf(system, officer.caseRef)).body.state).toBe('withdrawn');
  for (const { caseRef } of [escort, monitor]) {
    const { entries } = (await system.get('olga.officer', `/api/returns/${caseRef}/timeline?limit=200`)).body;
    const stops = (entries as { kind: string; reasons: string; happenedAt: string }[]).filter(({ kind }) => kind === 'stop');
    expect(stops.map(({ reasons, happenedAt }) => [reasons, new Date(happenedAt) < healedAt])).toEqual([[WORDS, true]]);
    await until(async () => (await system.get('sara.senior', `/api/alerts?code=AL-68&caseRef=${caseRef}`)).body.items.length > 0);
  }
});

test('another replica says UNKNOWN while a stop is kept, and applies it while the first is still cut off', async () => {
  const { sheet } = returns.nobody;
  const replica = await serviceWithoutTimers(intakeOptions(loadConfig(IntakeConfig, direct)), [[Clock, system.clock]]);
  const broker = await connect(system.broker);
  const check = async () => outcomeOf(await supertest(replica.getHttpServer()).post(sheet).type('form').send({ action: 'check' }));
  try {
    // A request that can never be applied, about another return.
    const channel = await broker.createConfirmChannel();
    channel.sendToQueue('intake.kept', Buffer.from('unreadable'), {
      type: 'kept-request',
      headers: { 'x-safeguard-subject': randomUUID() },
    });
    await channel.waitForConfirms();
    await until(async () => (await check()) === 'go');

    intakeNetwork.refuse();
    expect(await tap(sheet, { action: 'stop' })).toBe('stop-kept');
    expect(await check()).toBe('unknown');
    const outcome = await until(async () => {
      await replica.get<Schedule, ManualSchedule>(Schedule).runAll(1_000);
      const found = await check();
      return found !== 'unknown' && found;
    });
    expect(outcome).toBe('stop');
  } finally {
    intakeNetwork.mend();
    await Promise.all([replica.close(), broker.close()]);
  }
});
