import { DEFAULT_CALENDAR } from '@safeguard/contracts';
import {
  after,
  APPROVAL,
  approvedCase,
  CURRENT,
  DAY,
  DEPARTURE,
  HOUR,
  NOW,
  readyCase,
  reviewed,
  safeguards,
  notificationOf,
} from '../../../test/snapshots.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { deriveState } from '../../case/state/return-state.js';
import { requiredRechecks } from '../pre-departure-check/recheck-kind.js';
import { departureObstacles, objectionPeriodOf } from './departure-obstacles.js';
import type { DepartureRecord, FamilyMember } from './departure-obstacles.js';

const RECHECK_KINDS = requiredRechecks(true, []);
/** The person travels today, was notified 15 days ago, and passed all pre-departure checks yesterday. */
const TODAY = { ...CURRENT, window: { earliest: '2026-03-01', latest: '2026-03-03' } };
const SIGNED = after(-20 * DAY);
const RECORD: DepartureRecord = {
  persons: ['p-1'],
  identified: true,
  unnamedToPartner: false,
  parentElsewhere: false,
  namedParent: null,
  parentInDoubt: false,
  adultAlong: false,
  leavesChildOfFormerFamily: false,
  rechecks: RECHECK_KINDS.map((kind) => ({
    kind,
    outcome: 'holds',
    personRef: null,
    checkedAt: after(-DAY),
    plannedSince: false,
    awaitsPaper: false,
  })),
  resumedAt: null,
  journeyChangedAt: after(-2 * DAY),
  contactsStatedAt: after(-2 * DAY),
  departsAt: NOW,
  arrivesAt: after(8 * HOUR),
  plannedArrivals: [after(8 * HOUR)],
  acceptedArrivalAt: null,
  ledOnConditions: false,
  unplannedStops: [],
  fitForOneJourney: false,
  authorityConditions: [],
  notifications: [notificationOf(['person', 'representative', 'guardian'], after(-15 * DAY))],
  calendar: DEFAULT_CALENDAR,
  represented: false,
  signedAt: SIGNED,
  family: [],
};

/** A relative who is booked on the same journey but not cleared for it. */
const RELATIVE = {
  ended: false,
  separated: false,
  departed: false,
  cleared: false,
  travelsAlong: true,
  boarded: false,
  adult: true,
  hasChildHere: false,
};

function travelling(differences: Partial<CaseSnapshot> = {}): CaseSnapshot {
  const [confirmation] = readyCase().confirmations;
  return approvedCase({
    current: TODAY,
    confirmations: [{ ...confirmation!, coversFrom: '2026-02-25', coversTo: '2026-03-20' }],
    approval: { ...APPROVAL, grantedAt: SIGNED },
    ...differences,
  });
}

function obstacles(
  differences: Partial<CaseSnapshot> = {},
  record: Partial<Parameters<typeof departureObstacles>[2]> = {},
  departedAt = NOW,
): string[] {
  const snapshot = travelling(differences);
  return departureObstacles(
    snapshot,
    deriveState(snapshot, NOW),
    { ...RECORD, journey: [], consent: [], isClearedAfterwards: false, ...record },
    departedAt,
    NOW,
  ).flatMap(({ guard, about }) => [guard, ...about]);
}

test('an approved return may depart if no condition blocks it', () => {
  expect(obstacles()).toEqual([]);
});

test('a departure can be cleared up to 72 hours afterwards, but not if it preceded the approval', () => {
  expect(obstacles({}, {}, after(-72 * HOUR))).not.toContain('recorded-too-late');
  expect(obstacles({}, {}, after(-72 * HOUR - 1))).toContain('recorded-too-late');
  const approval = { ...APPROVAL, grantedAt: after(-HOUR) };
  expect(obstacles({ approval }, {}, after(-HOUR))).toEqual([]);
  expect(obstacles({ approval }, {}, after(-HOUR - 1))).toEqual(['case', 'before-approval']);
});

test('G-11: a check does not cover later documents or plans, and the 72 hours count back from the scheduled departure', () => {
  const checksWith = (differences: object) => ({ rechecks: RECORD.rechecks.map((check) => ({ ...check, ...differences })) });
  expect(obstacles({}, checksWith({ plannedSince: true }))).toEqual(['G-11', 'papers-and-plan']);
  const early = { ...checksWith({ checkedAt: after(-80 * HOUR) }), journeyChangedAt: after(-5 * DAY) };
  expect(obstacles({}, early, after(-11 * HOUR))).toEqual(['G-11', ...RECHECK_KINDS]);
});

test('G-11: a failed check that awaits new evidence still blocks, even if a check dated later passed', () => {
  const failed = { kind: 'fitness', outcome: 'fails', personRef: null, checkedAt: after(-2 * DAY), plannedSince: false } as const;
  expect(obstacles({}, { rechecks: [...RECORD.rechecks, { ...failed, awaitsPaper: true }] })).toEqual(['G-11', 'fitness']);
  expect(obstacles({}, { rechecks: [...RECORD.rechecks, { ...failed, awaitsPaper: false }] })).toEqual([]);
});

test('a child with a parent must leave with the named adult, not after that adult left on another journey', () => {
  const left = { ...RELATIVE, returnId: 'mother', departed: true, boarded: true };
  const beside = (differences: object) =>
    obstacles({}, { parentElsewhere: true, namedParent: 'mother', family: [{ ...left, ...differences }] });
  expect(beside({})).toEqual([]);
  for (const differences of [{ boarded: false }, { adult: false }]) expect(beside(differences)).toEqual(['case', 'without-parent']);
  const stays = { ...left, returnId: 'other', departed: false, boarded: false, separated: true };
  const apart = (other: object, namedParent: string | null = null) =>
    obstacles({}, { parentElsewhere: true, namedParent, family: [left, { ...stays, ...other }] });
  expect(apart({}, 'mother')).toEqual([]);
  expect(obstacles({}, { parentInDoubt: true, family: [{ ...stays, separated: false }] })).toEqual([
    'G-14',
    'other',
    'case',
    'without-parent',
  ]);
  for (const refused of [apart({}), apart({}, 'other'), apart({}, 'nobody')]) expect(refused).toEqual(['case', 'without-parent']);
});

test('G-12: a person who did not understand must be notified again, which restarts the objection period', () => {
  const denied = [...RECORD.notifications, { ...notificationOf(['person'], after(-12 * DAY)), understood: false }];
  expect(obstacles({}, { notifications: denied })).toEqual(['G-12', 'not-told']);
  expect(obstacles({}, { notifications: [...denied, notificationOf(['person'], after(-DAY))] })).toEqual(['G-12', 'T-08']);
  expect(obstacles({}, { notifications: [...denied, notificationOf(['person'], after(-11 * DAY))] })).toEqual([]);
});

test('G-11: a conditional confirmation blocks departure until the first arrival time is accepted', () => {
  const first = { plannedArrivals: [after(8 * HOUR)], ledOnConditions: true };
  expect(obstacles({}, first)).toEqual(['G-11', 'arrival-hour']);
  expect(obstacles({}, { ...first, acceptedArrivalAt: after(8 * HOUR) })).toEqual([]);
});

test('G-11: a changed arrival time blocks departure until the lead partner accepts that exact time', () => {
  const changed = { plannedArrivals: [after(6 * HOUR), after(8 * HOUR)] };
  expect(obstacles({}, changed)).toEqual(['G-11', 'arrival-hour']);
  expect(obstacles({}, { ...changed, acceptedArrivalAt: after(6 * HOUR) })).toEqual(['G-11', 'arrival-hour']);
  expect(obstacles({}, { ...changed, acceptedArrivalAt: after(8 * HOUR) })).toEqual([]);
});

test.each<[string, string, Partial<CaseSnapshot>, Partial<DepartureRecord>, Date]>([
  ['case', 'the approval is suspended', { approval: { ...APPROVAL, suspension: { causes: ['G-06'], at: NOW } } }, {}, NOW],
  ['case', 'there never was an approval', { approval: null }, {}, NOW],
  ['case', 'the person is on the way already', { departure: DEPARTURE }, {}, NOW],
  ['G-02', 'the review has expired', { review: reviewed({ validUntil: NOW }) }, {}, NOW],
  ['G-03', 'a bar is open', { review: reviewed({ safeguards: safeguards({ open: ['SG-01'] }) }) }, {}, NOW],
  ['G-04', 'a blocking safeguard is open', { review: reviewed({ safeguards: safeguards({ open: ['SG-22'] }) }) }, {}, NOW],
  [
    'G-05',
    'a senior review is open',
    { review: reviewed({ safeguards: safeguards({ open: [{ code: 'SG-44', effect: 'senior-review' }] }) }) },
    {},
    NOW,
  ],
  ['G-06', 'support was lost', { confirmations: [] }, {}, NOW],
  ['G-07', 'an objection stands', { objections: [{ objectionId: 'o', lodgedAt: NOW, takenBack: false, resolution: null }] }, {}, NOW],
  ['G-08', 'a stop stands', { halts: ['stop'] }, {}, NOW],
  [
    'G-09',
    'evidence has ended',
    { current: { ...TODAY, window: { earliest: '2026-02-27', latest: '2026-03-01' }, evidenceEnds: { 'EV-17': '2026-03-01' } } },
    {},
    NOW,
  ],
  ...RECHECK_KINDS.map(
    (kind) =>
      ['G-11', `${kind} was not checked again`, {}, { rechecks: RECORD.rechecks.filter((recheck) => recheck.kind !== kind) }, NOW] as [
        string,
        string,
        object,
        object,
        Date,
      ],
  ),
  [
    'G-11',
    'the checks are older than 72 hours',
    {},
    { rechecks: RECORD.rechecks.map((recheck) => ({ ...recheck, checkedAt: after(-73 * HOUR) })) },
    NOW,
  ],
  [
    'G-11',
    'the latest answer is a no',
    {},
    {
      rechecks: [
        ...RECORD.rechecks,
        { kind: 'consent', outcome: 'fails', personRef: null, plannedSince: false, awaitsPaper: false, checkedAt: after(-HOUR) },
      ],
    },
    NOW,
  ],
  [
    'G-11',
    'of two answers at one instant one is a no',
    {},
    {
      rechecks: [
        ...RECORD.rechecks,
        { kind: 'consent', outcome: 'fails', personRef: null, plannedSince: false, awaitsPaper: false, checkedAt: after(-DAY) },
      ],
    },
    NOW,
  ],
  [
    'G-11',
    'one of two persons was not examined',
    {},
    {
      persons: ['p-1', 'p-2'],
      rechecks: RECORD.rechecks.map((recheck) => (recheck.kind === 'fitness' ? { ...recheck, personRef: 'p-1' } : recheck)),
    },
    NOW,
  ],
  ['G-11', 'the journey changed since', {}, { journeyChangedAt: after(-HOUR) }, NOW],
  ['G-11', 'somebody came back since', {}, { resumedAt: after(-DAY) }, NOW],
  [
    'G-11',
    'what was found at one is answered for everybody',
    {},
    {
      persons: ['p-1', 'p-2'],
      rechecks: [
        ...RECORD.rechecks,
        { kind: 'fitness', outcome: 'fails', personRef: 'p-2', plannedSince: false, awaitsPaper: false, checkedAt: after(-4 * DAY) },
      ],
    },
    NOW,
  ],
  ['G-12', 'nobody was told', {}, { notifications: [] }, NOW],
  ['G-12', 'it was not understood', {}, { notifications: [{ ...notificationOf(['person'], after(-15 * DAY)), understood: false }] }, NOW],
  ['G-12', 'it was said before the decision', {}, { notifications: [notificationOf(['person'], after(-21 * DAY))] }, NOW],
  [
    'G-12',
    'the representative was not told',
    {},
    { represented: true, notifications: [notificationOf(['person'], after(-15 * DAY))] },
    NOW,
  ],
  ['G-12', 'the flight was to leave before they were over', {}, { departsAt: after(-14 * DAY) }, NOW],
  ['G-12', 'five working days are not over', {}, { notifications: [notificationOf(['person'], after(-6 * DAY))] }, NOW],
  [
    'G-13',
    'the approval is older than T-16',
    { approval: { ...APPROVAL, grantedAt: after(-31 * DAY) } },
    { signedAt: after(-31 * DAY) },
    NOW,
  ],
  [
    'G-14',
    'another of the family is not cleared',
    {},
    {
      family: [{ ...RELATIVE, returnId: 'child' }],
    },
    NOW,
  ],
  [
    'G-14',
    'another of the family is not on the same journey',
    {},
    {
      family: [{ ...RELATIVE, returnId: 'child', cleared: true, travelsAlong: false }],
    },
    NOW,
  ],
  ['outside-window', 'it lies before', { current: { ...TODAY, window: { earliest: '2026-03-03', latest: '2026-03-05' } } }, {}, NOW],
  ['outside-window', 'it lies after', { current: { ...TODAY, window: { earliest: '2026-02-26', latest: '2026-02-28' } } }, {}, NOW],
  ['outside-window', 'there is none', { current: { ...TODAY, window: null } }, {}, NOW],
  ['not-identified', 'the file does not say who travels', {}, { identified: false }, NOW],
  ['not-named-to-partner', 'the partner may not learn whom it awaits', {}, { unnamedToPartner: true }, NOW],
  ['stop-at-risk', 'a stop may lie in a place of risk', {}, { unplannedStops: [{ stop: 'NG', place: 'NG-ED' }] }, NOW],
  [
    'G-12',
    'a child’s guardian was not told',
    { review: reviewed({ child: true }) },
    { notifications: [notificationOf(['person'], after(-19 * DAY))] },
    NOW,
  ],
  ['in-the-future', 'it has not happened yet', {}, {}, after(HOUR)],
])('%s: %s', (guard, _, differences, record, departedAt) => {
  expect(obstacles(differences, record, departedAt)).toContain(guard);
});

test('consent is checked again only for a voluntary return', () => {
  const rechecks = RECORD.rechecks.filter(({ kind }) => kind !== 'consent');
  expect(obstacles({ current: { ...TODAY, ownWish: false } }, { rechecks })).toEqual([]);
});

test('a failed check of one person is cleared by a later check of that person', () => {
  const found = { kind: 'fitness', personRef: 'p-1', plannedSince: false, awaitsPaper: false, checkedAt: after(-2 * HOUR) } as const;
  const rechecks = [...RECORD.rechecks, { ...found, outcome: 'fails' }, { ...found, outcome: 'holds', checkedAt: after(-HOUR) }] as const;
  expect(obstacles({}, { rechecks })).toEqual([]);
});

test.each([
  ['everybody else has left', { ...RELATIVE, returnId: 'c', departed: true }],
  ['everybody else is cleared', { ...RELATIVE, returnId: 'c', cleared: true }],
  ['the other case is closed', { ...RELATIVE, returnId: 'c', ended: true }],
])('G-14 is satisfied when %s', (_, member) => {
  expect(obstacles({}, { family: [member] })).toEqual([]);
});

test('G-14: a separation lets a person travel alone, but does not cover relatives who joined the family later', () => {
  const brother = { ...RELATIVE, returnId: 'brother', separated: true };
  expect(obstacles({}, { family: [brother] })).toEqual([]);
  expect(obstacles({}, { family: [brother, { ...brother, returnId: 'daughter', separated: false }] })).toEqual(['G-14', 'daughter']);
});

test.each<[Partial<FamilyMember>, string[]]>([
  [{}, []],
  [{ stranded: true }, ['case', 'child-stays']],
  [{ travelsAlong: false }, ['case', 'child-left-behind']],
  [{ isChildUnableToBoard: true }, ['case', 'child-left-behind']],
])('a separation does not let a mother leave a child behind without an assessment: %j', (differences, expected) => {
  const child = { ...RELATIVE, returnId: 'child', separated: true, adult: false, hasChildHere: true, ...differences };
  expect(obstacles({}, { family: [child] })).toEqual(expected);
});

test.each<[Partial<FamilyMember>, string[]]>([
  [{}, []],
  [{ travelsAlong: false }, ['case', 'without-parent']],
  [{ waits: true }, ['case', 'without-parent']],
])('a separation does not let a child leave without the parent with whom it was cleared: %j', (differences, expected) => {
  const mother = { ...RELATIVE, returnId: 'mother', separated: true, cleared: true, ...differences };
  expect(obstacles({}, { parentElsewhere: true, namedParent: 'mother', family: [mother] })).toEqual(expected);
});

test('the objection period (T-08) is ten working days for high or critical risk, a child or a waiver, and runs from the last notification', () => {
  const end = (differences: Partial<CaseSnapshot>, record: Partial<DepartureRecord> = {}): string | undefined =>
    objectionPeriodOf(travelling(differences), {
      ...RECORD,
      notifications: [notificationOf(['person', 'guardian'], after(-14 * DAY))],
      ...record,
    })?.lastDay;
  expect(end({})).toBe('2026-02-23');
  for (const review of [reviewed({ overallLevel: 'high' }), reviewed({ overallLevel: 'critical' }), reviewed({ child: true })])
    expect(end({ review })).toBe('2026-03-02');
  expect(end({ lifts: [{ safeguard: 'SG-04', revision: 1, signedBy: 's', overtaken: false }] })).toBe('2026-03-02');
  expect(end({ revision: 2, lifts: [{ safeguard: 'SG-04', revision: 2, signedBy: 's', overtaken: false }] })).toBe('2026-03-02');
  const apart = [notificationOf(['person'], after(-14 * DAY)), notificationOf(['representative'], after(-7 * DAY))];
  expect(end({}, { represented: true, notifications: apart })).toBe('2026-03-02');
});

test('the objection period (T-08) never ends before the last day that was promised', () => {
  const announcedDeadline = { lastDay: '2026-03-05', end: new Date('2026-03-05T23:00:00Z') };
  const notifications = [
    { ...notificationOf(['person'], after(-15 * DAY)), ...announcedDeadline },
    notificationOf(['person'], after(-DAY)),
  ];
  expect(objectionPeriodOf(travelling(), { ...RECORD, notifications })).toEqual(announcedDeadline);
  expect(obstacles({}, { notifications })).toEqual(['G-12', 'T-08']);
});

test.each([
  ['other-route', { journey: [{ guard: 'case', about: ['other-route'] }] }],
  ['T-09', { consent: [{ guard: 'case', about: ['T-09'] }] }],
  ['cleared-afterwards', { isClearedAfterwards: true }],
] as const)('refuses a departure when the database reports %s', (code, record) => {
  expect(obstacles({}, record)).toEqual(['case', code]);
});
