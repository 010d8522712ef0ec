import type { EvidenceRecord } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import pg from 'pg';
import {
  agreedToHandover,
  baselineCase,
  caseOf,
  confirmed,
  dayFrom,
  flightToTirana,
  inState,
  registered,
  requestFor,
  somebody,
} from './cases.js';
import { Mesh } from './mesh.js';

let mesh: Mesh;
beforeAll(async () => {
  mesh = await Mesh.start();
});
afterAll(() => mesh.stop());

async function act(user: DemoUserName, caseRef: string, what: string, body: object) {
  return mesh.send(user, 'post', `/api/returns/${caseRef}/${what}`, body, (await caseOf(mesh, caseRef)).body.revision as number);
}
async function done(...asked: Parameters<typeof act>): Promise<void> {
  const { status, body } = await act(...asked);
  if (status >= 300) throw new Error(`${asked[2]}: ${JSON.stringify(body)}`);
}

const paper = (kind: string, issuerRole: string, basis = 'shown') => ({
  ...{ kind, issuerRole, basis, outcome: 'favourable' },
  ...{ validFrom: dayFrom(mesh, 0), validUntil: dayFrom(mesh, 29) },
});

async function childWithParent(): Promise<string> {
  const facts = { childSituation: 'with-parent', bestInterestsOutcome: 'for-return', childHeard: 'yes' } as const;
  const adult = baselineCase(mesh, { facts }) as { evidence: EvidenceRecord[] };
  const child = await registered(mesh, {
    ...adult,
    persons: [{ role: 'principal', ageBand: '12-15', identity: somebody(dayFrom(mesh, -13 * 366)) }],
    evidence: [
      ...adult.evidence.map((each) => (each.issuerRole === 'person' ? { ...each, issuerRole: 'guardian' } : each)),
      ...[paper('EV-18', 'panel'), paper('EV-21', 'guardian'), paper('EV-31', 'nrm-lead')],
    ],
  });
  await inState(mesh, child, 'blocked');
  await done('selim.senior', child, 'evidence', { evidence: [{ ...paper('EV-34', 'senior-officer', 'issued'), safeguards: ['SG-44'] }] });
  return child;
}

const reasons = 'Every safeguard is satisfied and support is confirmed.';

/** Each on a return of her own, approved and told. */
async function motherAndChild(): Promise<readonly [string, string]> {
  const both = await Promise.all([registered(mesh, baselineCase(mesh)), childWithParent()]);
  const [mother, child] = both;
  const proof = { reasons: 'She is the mother, as the birth certificate shows.' };
  await done('olga.officer', child, 'family', { with: mother, ...proof });
  await done('selim.senior', child, 'separation', { parent: mother, separates: false, guardianHeard: 'By telephone, today.', ...proof });
  for (const caseRef of both) {
    await agreedToHandover(mesh, caseRef);
    await inState(mesh, caseRef, 'awaiting-support');
    await confirmed(mesh, caseRef);
    await inState(mesh, caseRef, 'ready-for-decision');
  }
  const answers = [{ code: 'RF-18', text: 'She travels with her mother, who is not involved.' }];
  await done('olga.officer', mother, 'decision', { outcome: 'approve', reasons });
  await done('olga.officer', child, 'decision', { outcome: 'approve', reasons, answers });
  await done('sara.senior', child, 'second-approval', { reasons });
  const told = { told: ['person', 'guardian'], language: 'sq', understood: true, copyHandedOver: true };
  for (const caseRef of both) await done('olga.officer', caseRef, 'notified', told);
  return both;
}

async function toTheGate(returns: readonly [string, ...string[]]): Promise<void> {
  const day = (await caseOf(mesh, returns[0])).body.travelWindow.earliest as string;
  const journey = await mesh.send('olga.officer', 'post', '/api/journeys', { legs: [flightToTirana(day, 10)], returns });
  await mesh.advance({ minutes: (Date.parse(journey.body.departsAt as string) - mesh.clock.now().getTime()) / 60_000 });
  for (const caseRef of returns)
    for (const kind of ['consent', 'fitness', 'litigation', 'papers-and-plan'])
      await done('olga.officer', caseRef, 'rechecks', { kind, outcome: 'holds' });
}

/** Whatever is sent to intake meanwhile stays on its way. */
async function whileIntakeHearsNothing(work: () => Promise<void>): Promise<void> {
  const holder = new pg.Client(mesh.database('intake').superUrl);
  await holder.connect();
  await holder.query('BEGIN; LOCK TABLE inbox');
  try {
    await work();
  } finally {
    await holder.end();
  }
}

test('a mother does not leave while word that her child has lost its support is on the way; another family does', async () => {
  const [mother, child] = await motherAndChild();
  const others = await motherAndChild();
  await toTheGate([mother, child, ...others]);
  const departure = async (caseRef: string) => (await act('olga.officer', caseRef, 'departure', {})).body;
  await whileIntakeHearsNothing(async () => {
    const { id } = await requestFor(mesh, child);
    await mesh.send('carla.coordinator', 'post', `/api/support-requests/${id}/withdrawal`, { reason: 'capacity' });
    expect(await departure(mother)).toMatchObject({ obstacles: [{ guard: 'G-14', code: child }] });
    expect(await departure(child)).toMatchObject({ obstacles: [{ guard: 'G-10', service: 'reintegration-partner' }] });
    expect((await caseOf(mesh, child)).body.state).toBe('approved');
  });
  await inState(mesh, child, 'suspended');
  for (const caseRef of others) expect(await departure(caseRef)).toMatchObject({ state: 'departed' });
});
