import type { DemoUserName } from '@safeguard/identity';
import { randomUUID } from 'node:crypto';
import { baselineCase, confirmed, dayFrom, inState, ready, registered, requestFor } from '../e2e/cases.js';
import type { Mesh } from '../e2e/mesh.js';

/**
 * What nobody may, written by hand from the table of actors (docs/concepts/data-protection.md) and not from the policy, so
 * that table and code cannot be wrong together. Through the public door, with requests that would succeed for the right person.
 */
let mesh: Mesh;
let [caseRef, requestId, partnerId, objectionId, reviewId] = ['', '', '', '', ''];
const REASONS = 'Long enough to be a reason that somebody wrote down.';

async function prepare(): Promise<void> {
  caseRef = await registered(mesh, baselineCase(mesh));
  await inState(mesh, caseRef, 'awaiting-support');
  const { id, body } = await requestFor(mesh, caseRef);
  [requestId, partnerId] = [id, (body as { partnerId: string }).partnerId];
  await confirmed(mesh, caseRef);
  await inState(mesh, caseRef, 'ready-for-decision');
  reviewId = ((await mesh.get('olga.officer', `/api/returns/${caseRef}`)).body as { review: { reviewId: string } }).review.reviewId;
  const decided = await mesh.send('sara.senior', 'post', `/api/returns/${caseRef}/decision`, { outcome: 'approve', reasons: REASONS }, 1);
  expect(decided.status).toBe(200);
  const objection = await mesh.send('mona.monitor', 'post', `/api/returns/${caseRef}/objections`, { grounds: REASONS });
  objectionId = (objection.body as { objectionId: string }).objectionId;
}

type Act = (user: DemoUserName) => ReturnType<Mesh['get']>;
const onCase =
  (path: string, body: object, revision?: number): Act =>
  (user) =>
    mesh.send(user, 'post', `/api/returns/${caseRef}/${path}`, body, revision);

/** Each would be done for somebody whose it is. */
const ACTS = {
  'read a return': (user) => mesh.get(user, `/api/returns/${caseRef}`),
  'list returns': (user) => mesh.get(user, '/api/returns'),
  'read the timeline': (user) => mesh.get(user, `/api/returns/${caseRef}/timeline`),
  'read who it is about': (user) => mesh.get(user, `/api/returns/${caseRef}/identity?purpose=safeguard-review`),
  'read who looks after the person': (user) => mesh.get(user, `/api/returns/${caseRef}/access`),
  'register a return': (user) => mesh.send(user, 'post', '/api/returns', baselineCase(mesh)),
  'change the facts': (user) => mesh.send(user, 'patch', `/api/returns/${caseRef}`, { facts: { yearsAway: 3 } }, 1),
  'record evidence': onCase('evidence', {
    evidence: [{ kind: 'EV-13', outcome: 'favourable', basis: 'shown', issuerRole: 'counsellor', validFrom: '2026-01-01' }],
  }),
  'approve a return': onCase('decision', { outcome: 'approve', reasons: REASONS }, 1),
  'refuse a return': onCase('decision', { outcome: 'refuse', reasons: REASONS }, 1),
  'sign an approval second': onCase('second-approval', { reasons: REASONS }, 1),
  're-confirm an approval': onCase('reconfirmation', { reasons: REASONS }, 1),
  'lift a safeguard': onCase(
    'lift',
    {
      safeguard: 'SG-04',
      reasons: REASONS,
      requestDocument: 'f 1',
      representativeHeard: 'in person',
      counselling: [randomUUID(), randomUUID()],
    },
    1,
  ),
  'co-sign a lift': onCase('lift/second', { safeguard: 'SG-04', reasons: REASONS }, 1),
  object: onCase('objections', { grounds: REASONS }),
  'put an objection aside': (user) =>
    mesh.send(user, 'post', `/api/objections/${objectionId}/resolution`, { outcome: 'dismissed', reasons: REASONS }),
  'stop a return': onCase('stop', { reasons: REASONS }),
  'end a stop': onCase('stop/end', { reasons: REASONS }, 1),
  'suspend an authority': (user) => mesh.send(user, 'post', '/api/suspensions', { source: 'authority', reasons: REASONS }),
  'end the plan': onCase('withdrawal', { by: 'authority', reasons: REASONS }, 1),
  'record a departure': onCase('departure', {}, 1),
  'tell of the decision': onCase('notified', { told: ['person'], language: 'fr', understood: true, copyHandedOver: true }, 1),
  'check again before departure': onCase('rechecks', { kind: 'fitness', outcome: 'holds' }, 1),
  'let a family travel apart': onCase('separation', { reasons: REASONS }, 1),
  'hand the case to another authority': onCase('hand-over', { to: 'authority-east', reasons: REASONS }, 1),
  'invite somebody to the case': onCase('access', { userId: 'https://id.example|friend', role: 'representative' }),
  'read the handover': (user) => mesh.get(user, `/api/returns/${caseRef}/handover`),
  'read a risk review': (user) => mesh.get(user, `/api/risk-reviews/${reviewId}`),
  'replay a review': (user) => mesh.send(user, 'post', `/api/risk-reviews/${reviewId}/replay`),
  'read a request for support': (user) => mesh.get(user, `/api/support-requests/${requestId}`),
  'confirm support': (user) =>
    mesh.send(user, 'post', `/api/support-requests/${requestId}/confirmation`, {
      services: ['SV-01'],
      coversFrom: dayFrom(mesh, 20),
      coversTo: dayFrom(mesh, 30),
    }),
  'withdraw support': (user) => mesh.send(user, 'post', `/api/support-requests/${requestId}/withdrawal`, { reason: 'capacity' }),
  'confirm an arrival': (user) =>
    mesh.send(user, 'post', `/api/returns/${caseRef}/arrival`, { condition: 'safe', at: new Date(mesh.clock.now()).toISOString() }),
  'change a partner': (user) => mesh.send(user, 'patch', `/api/partners/${partnerId}`, { languages: ['sq'] }, 1),
  'add a partner': (user) =>
    mesh.send(user, 'post', '/api/partners', { name: 'New', organisation: 'ngo-new', places: [{ country: 'AL', label: 'Tirana' }] }),
  'record a crisis': (user) =>
    mesh.send(user, 'post', '/api/country-events', {
      country: 'GE',
      flag: 'crisisEvent',
      value: 'no',
      source: 'nobody',
      from: '2026-03-01',
    }),
  'preview indicators': (user) => mesh.get(user, '/api/indicator-imports'),
  'look into dead letters': (user) => mesh.get(user, '/api/dead-letters/intake'),
  'read the audit log': (user) => mesh.get(user, '/api/audit/intake/entries'),
  'say whose accounts are one person’s': (user) =>
    mesh.send(user, 'post', '/api/accounts/links', { accounts: ['https://id.example|a', 'https://id.example|b'] }),
} as const satisfies Record<string, Act>;

/** 403: not for this role. 404: not this one's, and whether it exists is not told. */
const NEVER: readonly (readonly [DemoUserName, 403 | 404, readonly (keyof typeof ACTS)[]])[] = [
  // Officer: never lifts, never signs second, resolves nothing; runs and oversees nothing.
  [
    'olga.officer',
    403,
    [
      'sign an approval second',
      'lift a safeguard',
      'co-sign a lift',
      'put an objection aside',
      'end a stop',
      'suspend an authority',
      'object',
    ],
  ],
  [
    'olga.officer',
    403,
    [
      'let a family travel apart',
      'hand the case to another authority',
      'read the handover',
      'confirm support',
      'confirm an arrival',
      'change a partner',
    ],
  ],
  [
    'olga.officer',
    403,
    ['record a crisis', 'preview indicators', 'look into dead letters', 'read the audit log', 'say whose accounts are one person’s'],
  ],
  // Scope is the organisation: another authority's case is not there.
  [
    'oskar.officer',
    404,
    [
      'read a return',
      'read the timeline',
      'read who it is about',
      'read who looks after the person',
      'change the facts',
      'record evidence',
    ],
  ],
  [
    'oskar.officer',
    404,
    [
      'approve a return',
      'refuse a return',
      'stop a return',
      'end the plan',
      'record a departure',
      'invite somebody to the case',
      'read a risk review',
      'read a request for support',
    ],
  ],
  [
    'salma.senior',
    404,
    [
      'sign an approval second',
      'lift a safeguard',
      'put an objection aside',
      'end a stop',
      'hand the case to another authority',
      're-confirm an approval',
    ],
  ],
  // Senior officer: no objection of the own side, no support in a partner's name.
  ['selim.senior', 403, ['object', 'confirm support', 'read the handover', 'record a crisis', 'look into dead letters']],
  // Competent authority: identifies, never decides on the return.
  [
    'ida.identifier',
    403,
    [
      'approve a return',
      'refuse a return',
      'sign an approval second',
      're-confirm an approval',
      'record a departure',
      'end the plan',
      'read who it is about',
      'register a return',
    ],
  ],
  // Partner caseworker: the anonymous request, and after handover name and contact; no file, no decision, no other partner's case.
  [
    'casper.caseworker',
    403,
    [
      'read a return',
      'list returns',
      'read the timeline',
      'read who it is about',
      'approve a return',
      'object',
      'confirm support',
      'read a risk review',
      'change a partner',
    ],
  ],
  ['chidi.caseworker', 404, ['read the handover', 'read a request for support', 'stop a return']],
  ['carla.coordinator', 403, ['read a return', 'read who it is about', 'change the facts', 'approve a return', 'add a partner']],
  ['celia.coordinator', 404, ['confirm support', 'withdraw support', 'read the handover']],
  // The directory of partners is known to all of them, so there is nothing to hide.
  ['celia.coordinator', 403, ['change a partner']],
  // Liaison: speaks for partners, takes no part in a decision.
  [
    'leo.liaison',
    403,
    ['approve a return', 'refuse a return', 'read a return', 'read who it is about', 'stop a return', 'change a partner'],
  ],
  // Monitor: changes neither facts nor decisions, sees no identity.
  [
    'mona.monitor',
    403,
    [
      'read who it is about',
      'change the facts',
      'record evidence',
      'register a return',
      'approve a return',
      'refuse a return',
      'end the plan',
    ],
  ],
  [
    'mona.monitor',
    403,
    [
      'put an objection aside',
      'lift a safeguard',
      'record a departure',
      'confirm support',
      'invite somebody to the case',
      'read the handover',
    ],
  ],
  // Legal representative, guardian, counsellor: this is not their client.
  [
    'rita.representative',
    404,
    ['read a return', 'read the timeline', 'read who it is about', 'object', 'record evidence', 'stop a return', 'tell of the decision'],
  ],
  ['rita.representative', 403, ['approve a return', 'put an objection aside', 'read a request for support', 'read a risk review']],
  ['gabor.guardian', 404, ['read a return', 'read who it is about', 'object', 'record evidence', 'end the plan']],
  ['gabor.guardian', 403, ['approve a return', 'tell of the decision', 'invite somebody to the case']],
  ['konrad.counsellor', 404, ['read a return', 'read who it is about', 'check again before departure']],
  ['konrad.counsellor', 403, ['object', 'approve a return', 'record a departure']],
  // Analyst: sees no case.
  [
    'ana.analyst',
    403,
    [
      'read a return',
      'list returns',
      'read who it is about',
      'read a risk review',
      'replay a review',
      'read a request for support',
      'approve a return',
    ],
  ],
  // Operator: runs the system, sees neither identity nor facts.
  [
    'otto.operator',
    403,
    [
      'read a return',
      'list returns',
      'read who it is about',
      'read the timeline',
      'read a risk review',
      'read a request for support',
      'approve a return',
      'read the audit log',
    ],
  ],
  // Auditor and data protection officer: change nothing, decide nothing.
  [
    'ada.auditor',
    403,
    [
      'read a return',
      'read who it is about',
      'register a return',
      'approve a return',
      'object',
      'record a crisis',
      'look into dead letters',
    ],
  ],
  ['dora.dpo', 403, ['read a return', 'approve a return', 'refuse a return', 'end the plan', 'lift a safeguard']],
];

const DENIALS = NEVER.flatMap(([user, status, acts]) => acts.map((act) => [user, act, status] as const));

export function denials(started: () => Mesh): void {
  beforeAll(async () => {
    mesh = started();
    await prepare();
  }, 90_000);

  test('there are more than sixty', () => {
    expect(DENIALS.length).toBeGreaterThan(60);
    expect(new Set(DENIALS.map(([user, act]) => `${user} ${act}`)).size).toBe(DENIALS.length);
  });

  test.each(DENIALS)('%s may not %s (%i)', async (user, act, status) => {
    const response = await ACTS[act](user);
    expect({ status: response.status, body: response.body as unknown }).toMatchObject({
      status,
      body: { type: status === 404 ? '/problems/not-found' : expect.stringMatching(/forbidden$/) },
    });
  });

  test('who may not see a case does not find it by listing either', async () => {
    for (const user of ['oskar.officer', 'rita.representative', 'gabor.guardian', 'konrad.counsellor'] as const) {
      const { body } = await mesh.get(user, '/api/returns');
      expect({ user, items: (body as { items: unknown[] }).items }).toEqual({ user, items: [] });
    }
  });

  test('nobody acts twice on one case: who approved puts no objection to it aside', async () => {
    const response = await ACTS['put an objection aside']('sara.senior');
    expect(response).toMatchObject({ status: 403, body: { type: '/problems/separation-of-duties' } });
  });

  test('a bar is lifted by nobody', async () => {
    for (const safeguard of ['SG-01', 'SG-16', 'SG-30', 'SG-34']) {
      const body = {
        safeguard,
        reasons: REASONS,
        requestDocument: 'f 1',
        representativeHeard: 'in person',
        counselling: [randomUUID(), randomUUID()],
      };
      expect((await mesh.send('selim.senior', 'post', `/api/returns/${caseRef}/lift`, body, 1)).status).toBe(422);
    }
  });

  test('a case that is ready is approved by its officer: the denials above refuse the person, not the request', async () => {
    const other = await ready(mesh);
    expect(
      (await mesh.send('olga.officer', 'post', `/api/returns/${other}/decision`, { outcome: 'approve', reasons: REASONS }, 1)).status,
    ).toBe(200);
  });
}
