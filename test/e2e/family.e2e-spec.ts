import type { EvidenceRecord } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import pg from 'pg';
import {
  consentToHandover,
  baselineCase,
  caseOf,
  confirmAllServices,
  dayFrom,
  flightToTirana,
  waitForState,
  registerCase,
  requestFor,
  uniqueIdentity,
} from './cases.js';
import { TestSystem } from './test-system.js';

let system: TestSystem;
beforeAll(async () => {
  system = await TestSystem.start();
});
afterAll(() => system.stop());

async function act(user: DemoUserName, caseRef: string, what: string, body: object) {
  return system.send(user, 'post', `/api/returns/${caseRef}/${what}`, body, (await caseOf(system, caseRef)).body.revision as number);
}
async function actOrThrow(...asked: Parameters<typeof act>): Promise<void> {
  const { status, body } = await act(...asked);
  if (status >= 300) throw new Error(`${asked[2]}: ${JSON.stringify(body)}`);
}

const evidenceRecord = (kind: string, issuerRole: string, basis = 'shown') => ({
  ...{ kind, issuerRole, basis, outcome: 'favourable' },
  ...{ validFrom: dayFrom(system, 0), validUntil: dayFrom(system, 29) },
});

async function childWithParent(): Promise<string> {
  const facts = { childSituation: 'with-parent', bestInterestsOutcome: 'for-return', childHeard: 'yes' } as const;
  const adult = baselineCase(system, { facts }) as { evidence: EvidenceRecord[] };
  const child = await registerCase(system, {
    ...adult,
    persons: [{ role: 'principal', ageBand: '12-15', identity: uniqueIdentity(dayFrom(system, -13 * 366)) }],
    evidence: [
      ...adult.evidence.map((each) => (each.issuerRole === 'person' ? { ...each, issuerRole: 'guardian' } : each)),
      ...[evidenceRecord('EV-18', 'panel'), evidenceRecord('EV-21', 'guardian'), evidenceRecord('EV-31', 'nrm-lead')],
    ],
  });
  await waitForState(system, child, 'blocked');
  await actOrThrow('selim.senior', child, 'evidence', {
    evidence: [{ ...evidenceRecord('EV-34', 'senior-officer', 'issued'), safeguards: ['SG-44'] }],
  });
  return child;
}

const reasons = 'Every safeguard is satisfied and support is confirmed.';

/** Creates separate returns for a mother and her child, both approved and notified. */
async function motherAndChild(): Promise<readonly [string, string]> {
  const both = await Promise.all([registerCase(system, baselineCase(system)), childWithParent()]);
  const [mother, child] = both;
  const proof = { reasons: 'She is the mother, as the birth certificate shows.' };
  await actOrThrow('olga.officer', child, 'family', { with: mother, ...proof });
  await actOrThrow('selim.senior', child, 'separation', {
    parent: mother,
    separates: false,
    guardianHeard: 'By telephone, today.',
    ...proof,
  });
  for (const caseRef of both) {
    await consentToHandover(system, caseRef);
    await waitForState(system, caseRef, 'awaiting-support');
    await confirmAllServices(system, caseRef);
    await waitForState(system, caseRef, 'ready-for-decision');
  }
  const answers = [{ code: 'RF-18', text: 'She travels with her mother, who is not involved.' }];
  await actOrThrow('olga.officer', mother, 'decision', { outcome: 'approve', reasons });
  await actOrThrow('olga.officer', child, 'decision', { outcome: 'approve', reasons, answers });
  await actOrThrow('sara.senior', child, 'second-approval', { reasons });
  const notification = { told: ['person', 'guardian'], language: 'sq', understood: true, copyHandedOver: true };
  for (const caseRef of both) await actOrThrow('olga.officer', caseRef, 'notified', notification);
  return both;
}

async function prepareDeparture(returns: readonly [string, ...string[]]): Promise<void> {
  const day = (await caseOf(system, returns[0])).body.travelWindow.earliest as string;
  const journey = await system.send('olga.officer', 'post', '/api/journeys', { legs: [flightToTirana(day, 10)], returns });
  await system.advance({ minutes: (Date.parse(journey.body.departsAt as string) - system.clock.now().getTime()) / 60_000 });
  for (const caseRef of returns)
    for (const kind of ['consent', 'fitness', 'litigation', 'papers-and-plan'])
      await actOrThrow('olga.officer', caseRef, 'rechecks', { kind, outcome: 'holds' });
}

/** Runs `work` while intake cannot handle incoming messages. */
async function whileIntakeInboxLocked(work: () => Promise<void>): Promise<void> {
  const holder = new pg.Client(system.database('intake').superUrl);
  await holder.connect();
  await holder.query('BEGIN; LOCK TABLE inbox');
  try {
    await work();
  } finally {
    await holder.end();
  }
}

test('a mother cannot depart while the message that her child lost support is undelivered, but another family can', async () => {
  const [mother, child] = await motherAndChild();
  const others = await motherAndChild();
  await prepareDeparture([mother, child, ...others]);
  const departure = async (caseRef: string) => (await act('olga.officer', caseRef, 'departure', {})).body;
  await whileIntakeInboxLocked(async () => {
    const { id } = await requestFor(system, child);
    await system.send('carla.coordinator', 'post', `/api/support-requests/${id}/withdrawal`, { reason: 'capacity' });
    expect(await departure(mother)).toMatchObject({ obstacles: [{ guard: 'G-14', code: child }] });
    expect(await departure(child)).toMatchObject({ obstacles: [{ guard: 'G-10', service: 'reintegration-partner' }] });
    expect((await caseOf(system, child)).body.state).toBe('approved');
  });
  await waitForState(system, child, 'suspended');
  for (const caseRef of others) expect(await departure(caseRef)).toMatchObject({ state: 'departed' });
});
