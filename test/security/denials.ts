import type { DemoUserName } from '@safeguard/identity';
import { randomUUID } from 'node:crypto';
import { baselineCase, confirmAllServices, dayFrom, waitForState, createReadyCase, registerCase, requestFor } from '../e2e/cases.js';
import type { TestSystem } from '../e2e/test-system.js';

/**
 * Forbidden actions, taken from the table of actors (docs/concepts/data-protection.md) instead of the policy, so that both cannot share a
 * mistake. The requests go through the gateway and would succeed for an authorised user.
 */
let system: TestSystem;
let [caseRef, requestId, partnerId, objectionId, reviewId] = ['', '', '', '', ''];
const REASONS = 'Long enough to be a reason that somebody wrote down.';

async function prepare(): Promise<void> {
  caseRef = await registerCase(system, baselineCase(system));
  await waitForState(system, caseRef, 'awaiting-support');
  const { id, body } = await requestFor(system, caseRef);
  [requestId, partnerId] = [id, (body as { partnerId: string }).partnerId];
  await confirmAllServices(system, caseRef);
  await waitForState(system, caseRef, 'ready-for-decision');
  reviewId = ((await system.get('olga.officer', `/api/returns/${caseRef}`)).body as { review: { reviewId: string } }).review.reviewId;
  const decided = await system.send('sara.senior', 'post', `/api/returns/${caseRef}/decision`, { outcome: 'approve', reasons: REASONS }, 1);
  expect(decided.status).toBe(200);
  const objection = await system.send('mona.monitor', 'post', `/api/returns/${caseRef}/objections`, { grounds: REASONS });
  objectionId = (objection.body as { objectionId: string }).objectionId;
}

type Act = (user: DemoUserName) => ReturnType<TestSystem['get']>;
const onCase =
  (path: string, body: object, revision?: number): Act =>
  (user) =>
    system.send(user, 'post', `/api/returns/${caseRef}/${path}`, body, revision);

/** Each request would succeed for an authorised user. */
const ACTS = {
  'read a return': (user) => system.get(user, `/api/returns/${caseRef}`),
  'list returns': (user) => system.get(user, '/api/returns'),
  'read the timeline': (user) => system.get(user, `/api/returns/${caseRef}/timeline`),
  'read who it is about': (user) => system.get(user, `/api/returns/${caseRef}/identity?purpose=safeguard-review`),
  'read who looks after the person': (user) => system.get(user, `/api/returns/${caseRef}/access`),
  'register a return': (user) => system.send(user, 'post', '/api/returns', baselineCase(system)),
  'change the facts': (user) => system.send(user, 'patch', `/api/returns/${caseRef}`, { facts: { yearsAway: 3 } }, 1),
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
    system.send(user, 'post', `/api/objections/${objectionId}/resolution`, { outcome: 'dismissed', reasons: REASONS }),
  'stop a return': onCase('stop', { reasons: REASONS }),
  'end a stop': onCase('stop/end', { reasons: REASONS }, 1),
  'suspend an authority': (user) => system.send(user, 'post', '/api/suspensions', { source: 'authority', reasons: REASONS }),
  'end the plan': onCase('withdrawal', { by: 'authority', reasons: REASONS }, 1),
  'record a departure': onCase('departure', {}, 1),
  'tell of the decision': onCase('notified', { told: ['person'], language: 'fr', understood: true, copyHandedOver: true }, 1),
  'check again before departure': onCase('rechecks', { kind: 'fitness', outcome: 'holds' }, 1),
  'let a family travel apart': onCase('separation', { reasons: REASONS }, 1),
  'hand the case to another authority': onCase('hand-over', { to: 'authority-east', reasons: REASONS }, 1),
  'invite somebody to the case': onCase('access', { userId: 'https://id.example|friend', role: 'representative' }),
  'read the handover': (user) => system.get(user, `/api/returns/${caseRef}/handover`),
  'read a risk review': (user) => system.get(user, `/api/risk-reviews/${reviewId}`),
  'replay a review': (user) => system.send(user, 'post', `/api/risk-reviews/${reviewId}/replay`),
  'read a request for support': (user) => system.get(user, `/api/support-requests/${requestId}`),
  'confirm support': (user) =>
    system.send(user, 'post', `/api/support-requests/${requestId}/confirmation`, {
      services: ['SV-01'],
      coversFrom: dayFrom(system, 20),
      coversTo: dayFrom(system, 30),
    }),
  'withdraw support': (user) => system.send(user, 'post', `/api/support-requests/${requestId}/withdrawal`, { reason: 'capacity' }),
  'confirm an arrival': (user) =>
    system.send(user, 'post', `/api/returns/${caseRef}/arrival`, { condition: 'safe', at: new Date(system.clock.now()).toISOString() }),
  'change a partner': (user) => system.send(user, 'patch', `/api/partners/${partnerId}`, { languages: ['sq'] }, 1),
  'add a partner': (user) =>
    system.send(user, 'post', '/api/partners', { name: 'New', organisation: 'ngo-new', places: [{ country: 'AL', label: 'Tirana' }] }),
  'record a crisis': (user) =>
    system.send(user, 'post', '/api/country-events', {
      country: 'GE',
      flag: 'crisisEvent',
      value: 'no',
      source: 'nobody',
      from: '2026-03-01',
    }),
  'preview indicators': (user) => system.get(user, '/api/indicator-imports'),
  'look into dead letters': (user) => system.get(user, '/api/dead-letters/intake'),
  'read the audit log': (user) => system.get(user, '/api/audit/intake/entries'),
  'say whose accounts are one person’s': (user) =>
    system.send(user, 'post', '/api/accounts/links', { accounts: ['https://id.example|a', 'https://id.example|b'] }),
} as const satisfies Record<string, Act>;

/** 403 means that the role is not allowed. 404 means that the resource belongs to others, and hides whether it exists. */
const FORBIDDEN_ACTIONS: readonly (readonly [DemoUserName, 403 | 404, readonly (keyof typeof ACTS)[]])[] = [
  // An officer never waives, signs second or resolves objections, and has no operating or oversight rights.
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
  // Access is scoped to the organisation, so another authority's case is not found.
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
  // A senior officer cannot object to their own side's return, or confirm support for a partner.
  ['selim.senior', 403, ['object', 'confirm support', 'read the handover', 'record a crisis', 'look into dead letters']],
  // An identifier identifies victims, and never decides on the return.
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
  // A partner caseworker can read the anonymous request, and the name and contact details after handover. They cannot read cases, decisions
  // or another partner's requests.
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
  // All partners can see the partner directory, so there is nothing to hide with a 404.
  ['celia.coordinator', 403, ['change a partner']],
  // A liaison responds on behalf of partners, and takes no part in decisions.
  [
    'leo.liaison',
    403,
    ['approve a return', 'refuse a return', 'read a return', 'read who it is about', 'stop a return', 'change a partner'],
  ],
  // A monitor cannot change facts or decisions, and cannot read identity data.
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
  // This person is not a client of the representative, guardian or counsellor.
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
  // An analyst cannot read cases.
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
  // An operator runs the system, and cannot read identity data or facts.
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
  // An auditor and a data protection officer neither change nor decide a case.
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

const DENIALS = FORBIDDEN_ACTIONS.flatMap(([user, status, acts]) => acts.map((act) => [user, act, status] as const));

export function denials(started: () => TestSystem): void {
  beforeAll(async () => {
    system = started();
    await prepare();
  });

  test('the list has more than sixty distinct denials', () => {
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

  test('a user who may not see a case does not find it in the list either', async () => {
    for (const user of ['oskar.officer', 'rita.representative', 'gabor.guardian', 'konrad.counsellor'] as const) {
      const { body } = await system.get(user, '/api/returns');
      expect({ user, items: (body as { items: unknown[] }).items }).toEqual({ user, items: [] });
    }
  });

  test('the user who approved a case cannot dismiss an objection to it', async () => {
    const response = await ACTS['put an objection aside']('sara.senior');
    expect(response).toMatchObject({ status: 403, body: { type: '/problems/separation-of-duties' } });
  });

  test('no user can waive a legal bar', async () => {
    for (const safeguard of ['SG-01', 'SG-16', 'SG-30', 'SG-34']) {
      const body = {
        safeguard,
        reasons: REASONS,
        requestDocument: 'f 1',
        representativeHeard: 'in person',
        counselling: [randomUUID(), randomUUID()],
      };
      expect((await system.send('selim.senior', 'post', `/api/returns/${caseRef}/lift`, body, 1)).status).toBe(422);
    }
  });

  test('an officer can approve a ready case, which shows that the denials depend on the user and not the request', async () => {
    const other = await createReadyCase(system);
    expect(
      (await system.send('olga.officer', 'post', `/api/returns/${other}/decision`, { outcome: 'approve', reasons: REASONS }, 1)).status,
    ).toBe(200);
  });
}
