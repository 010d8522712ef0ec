import { RETURN_STATES, SAFEGUARD_CODES, SAFEGUARDS } from '@safeguard/contracts';
import type { OverallLevel, ReturnState } from '@safeguard/contracts';
import {
  after,
  APPROVAL,
  approvedCase,
  DAY,
  DEPARTURE,
  FIRST,
  HOUR,
  NOW,
  OBJECTION,
  readyCase,
  reviewed,
  safeguards,
} from '../../../test/snapshots.js';
import type { OpenSafeguard } from '../clearance/open-safeguards.js';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';
import { newCaseSnapshot } from './case-snapshot.js';
import type { AskedIssuer, CaseSnapshot } from './case-snapshot.js';
import { nextChangeAt } from './next-change.js';
import { deriveState } from './return-state.js';
import type { DerivedState } from './return-state.js';
import { bySeriousness, nextStep, whoseTurn } from './whose-turn.js';
import type { TurnAbout } from './whose-turn.js';

const snapshot: CaseSnapshot = newCaseSnapshot({
  returnId: '00000000-0000-7000-8000-000000000001',
  caseRef: '00000000-0000-7000-8000-000000000002',
  organisation: 'authority-north',
  submittedAt: NOW,
  current: {
    recordedAt: NOW,
    window: null,
    destinationCountry: 'AL',
    destinationRegion: null,
    ownWish: true,
    barGrounds: [],
    childWithoutParent: false,
    evidenceEnds: {},
  },
});
const derived = (state: ReturnState, overrides: Partial<DerivedState> = {}): DerivedState => ({
  ...deriveState(snapshot, NOW),
  state,
  ...overrides,
});
const open = (code: string, overrides: Partial<OpenSafeguard> = {}): OpenSafeguard => ({
  code,
  effect: SAFEGUARDS[code as 'SG-01'].effect,
  standing: 'unanswered',
  awaits: [],
  awaitsServicesOnly: false,
  ...overrides,
});

test.each([...SAFEGUARD_CODES])('%s has a question, a source, a responsible role and a next step', (code) => {
  const { question, sources, whose, nextStep: step } = PROCESS_RULES.guidance[code];
  expect([question, sources, whose, step].every((text) => text.length > 2)).toBe(true);
});

test.each([...RETURN_STATES])('state %s has a sentence and a next actor', (state) => {
  const { whose, sentence } = whoseTurn(snapshot, derived(state), NOW);
  expect([whose.length > 0, sentence.endsWith('.')]).toEqual([true, true]);
});

test('the next step is refusal for an adverse legal bar, and obtaining the evidence when evidence is missing', () => {
  expect(nextStep(open('SG-01', { standing: 'adverse' }), snapshot).step).toContain('Refuse the return');
  expect(nextStep(open('SG-22'), snapshot)).toEqual({ whose: 'lawyer', step: expect.stringContaining('EV-11') });
});

test('the analyst has the next step for an unchecked destination, and the step claims no moratorium or advisory', () => {
  const unchecked = [open('SG-12'), open('SG-13'), open('SG-14'), open('SG-34', { awaits: ['SV-01'] })];
  const turn = whoseTurn(snapshot, derived('blocked', { openSafeguards: unchecked }), NOW);
  expect(turn).toMatchObject({ whose: 'analyst', codes: ['SG-12', 'SG-34', 'SG-14'] });
  expect(nextStep(open('SG-14'), snapshot)).toEqual({ whose: 'analyst', step: expect.stringContaining('Nobody has checked') });
  expect(nextStep(open('SG-14', { standing: 'adverse' }), snapshot)).toEqual({
    whose: 'senior-officer',
    step: expect.stringContaining('lifts it'),
  });
});

test('the next step is a missing regional assessment before support that partners have yet to confirm', () => {
  const state = derived('blocked', { openSafeguards: [open('SG-34', { awaits: ['SV-01'] }), open('SG-09')] });
  expect(whoseTurn(snapshot, state, NOW)).toMatchObject({ whose: 'analyst', codes: ['SG-09', 'SG-34'] });
});

test.each([
  ['is not recorded', {}, 'unanswered', 'officer'],
  ['is recorded', { 'EV-31': '2999-01-01' }, 'unanswered', 'senior-officer'],
  ['has expired', { 'EV-31': '2000-01-01' }, 'unanswered', 'officer'],
  ['is followed by an adverse finding', { 'EV-31': '2999-01-01' }, 'adverse', 'officer'],
])('whose turn the senior review is when the case conference %s', (_, evidenceEnds, safeguardStatus, whose) => {
  const found = { ...snapshot, review: reviewed(), current: { ...snapshot.current, evidenceEnds } };
  const state = derived('blocked', { openSafeguards: [open('SG-44', { standing: safeguardStatus }), open('SG-49')] });
  expect(whoseTurn(found, state, NOW)).toMatchObject({ whose, codes: ['SG-44', 'SG-49'] });
});

test('the safeguard that any adverse senior note reopens is named after the senior review too', () => {
  expect(PROCESS_RULES.guidance['SG-44'].question).toMatch(/^Senior review and case conference/);
});

test('the next step for a safeguard that awaits services names those services', () => {
  expect(nextStep(open('SG-04', { awaits: ['SV-18'] }), snapshot)).toEqual({
    whose: 'partner-coordinator',
    step: expect.stringContaining('SV-18 Protection'),
  });
});

test('legal bars come before blocking safeguards, and adverse findings before missing evidence', () => {
  const list = [open('SG-22'), open('SG-29'), open('SG-01', { standing: 'adverse' }), open('SG-10'), open('SG-33')];
  expect(list.sort(bySeriousness).map(({ code }) => code)).toEqual(['SG-01', 'SG-29', 'SG-22', 'SG-10', 'SG-33']);
});

test('a blocked case describes the most serious safeguard and counts the others', () => {
  const turn = whoseTurn(snapshot, derived('blocked', { openSafeguards: [open('SG-22'), open('SG-29'), open('SG-33')] }), NOW);
  expect(turn).toEqual({
    about: 'safeguard',
    whose: 'officer',
    sentence: expect.stringMatching(/^SG-29 .* 1 more is open\.$/),
    codes: ['SG-29', 'SG-22'],
  });
});

test('an external party has the next step only while asked or invited, and only if the officer has no work remaining', () => {
  const state = derived('blocked', { openSafeguards: [open('SG-22'), open('SG-29')] });
  const turnWith = (...asked: AskedIssuer[]) => whoseTurn({ ...snapshot, asked }, state, NOW);
  const soon = new Date(NOW.getTime() + 1);
  const physician = { issuer: 'physician', until: soon } as const;
  // The lawyer was not asked yet.
  expect(turnWith(physician)).toMatchObject({ whose: 'officer', codes: ['SG-22', 'SG-29'] });
  expect(turnWith(physician, { issuer: 'lawyer', until: null })).toMatchObject({ whose: 'physician', codes: ['SG-29', 'SG-22'] });
  expect(turnWith({ ...physician, until: NOW }, { issuer: 'lawyer', until: null })).toMatchObject({
    whose: 'officer',
    codes: ['SG-29', 'SG-22'],
  });
  expect(nextChangeAt({ ...snapshot, asked: [physician] }, 'blocked', NOW)).toEqual(soon);
});

test('holds and objections take priority over missing evidence in deciding the next step', () => {
  const state = derived('blocked', { openSafeguards: [open('SG-22')] });
  expect(whoseTurn({ ...snapshot, halts: ['stop'] }, state, NOW)).toMatchObject({ whose: 'senior-officer', codes: ['G-08'] });
});

test.each<[string, Partial<NonNullable<CaseSnapshot['review']>>, Partial<OpenSafeguard>, string[]]>([
  ['waits for the analyst where only missing country data calls for it', {}, {}, ['SG-15']],
  ['is asked for where the destination level is known', { destinationLevel: 'extreme' }, {}, ['SG-44', 'SG-15']],
  ['is asked for where the individual risk is high', { individualLevel: 'high' }, {}, ['SG-44', 'SG-15']],
  ['is asked for where a child travels', { child: true }, {}, ['SG-44', 'SG-15']],
  ['is asked for after an adverse one', {}, { standing: 'adverse' }, ['SG-44', 'SG-15']],
])('a case conference %s', (_, levels, conference, codes) => {
  const review = reviewed({ overallLevel: 'high', individualLevel: 'low', destinationLevel: 'unknown', child: false, ...levels });
  const state = derived('blocked', { openSafeguards: [open('SG-15'), open('SG-44', conference)] });
  expect(whoseTurn({ ...snapshot, review }, state, NOW).codes).toEqual(codes);
});

const withLevel = (overallLevel: OverallLevel): Partial<CaseSnapshot> => ({ review: reviewed({ overallLevel }) });
const signed = (decidedAt: Date): Pick<CaseSnapshot, 'decisions'> => ({ decisions: [{ ...FIRST, decidedAt }] });
const suspended = (differences: Partial<CaseSnapshot> = {}): CaseSnapshot =>
  approvedCase({ approval: { ...APPROVAL, suspension: { causes: ['G-06'], at: after(-HOUR) } }, ...differences });
const byTwo = [FIRST, { ...FIRST, step: 'second', decidedBy: 'sara.senior', decidedRole: 'senior-officer' } as const];
const newAttempt = { ...FIRST, attempt: 2, decidedAt: after(-HOUR) };

const missedWhenAwaited = (scheduledArrivalAt: Date): CaseSnapshot =>
  approvedCase({ departure: { ...DEPARTURE, scheduledArrivalAt }, arrivals: [{ kind: 'missed', at: NOW, handoverAccepted: false }] });

test.each<[string, CaseSnapshot, TurnAbout, string]>([
  ['ready', readyCase(), 'decision', 'officer'],
  [
    'harmed before the removal was recorded',
    approvedCase({
      departure: { ...DEPARTURE, outside: true, departedAt: NOW },
      arrivals: [{ kind: 'concern', at: after(-HOUR), handoverAccepted: false, isDanger: true }],
    }),
    'danger-reported',
    'partner-coordinator',
  ],
  ['not met', missedWhenAwaited(NOW), 'not-arrived', 'partner-coordinator'],
  ['not met, and diverted since', missedWhenAwaited(after(HOUR)), 'on-the-way', 'partner-coordinator'],
  ['ready, high', readyCase(withLevel('high')), 'decision', 'officer'],
  ['ready, critical', readyCase(withLevel('critical')), 'decision', 'senior-officer'],
  ['one has signed', readyCase({ ...withLevel('high'), ...signed(after(-HOUR)) }), 'second-signature', 'senior-officer'],
  [
    'one had signed, and the second never came',
    readyCase({ ...withLevel('high'), ...signed(after(-7 * DAY)) }),
    'decision-again',
    'officer',
  ],
  ['the same, critical', readyCase({ ...withLevel('critical'), ...signed(after(-7 * DAY)) }), 'decision-again', 'senior-officer'],
  [
    'one had signed for another outcome',
    readyCase({ review: reviewed({ overallLevel: 'high', outcomeDigest: 'e'.repeat(64) }), ...signed(after(-HOUR)) }),
    'decision-again',
    'officer',
  ],
  ['suspended, and all is answered', suspended(), 'reconfirmation', 'officer'],
  ['the same, high', suspended({ ...withLevel('high'), decisions: byTwo }), 'reconfirmation', 'senior-officer'],
  ['the same, a child', suspended({ review: reviewed({ child: true }), decisions: byTwo }), 'reconfirmation', 'senior-officer'],
  ['suspended, and heavier than what was signed', suspended(withLevel('high')), 'decision-again', 'officer'],
  ['suspended, and revised', suspended({ revision: 2, additiveSince: 2 }), 'decision-again', 'officer'],
  [
    'suspended, decided again by one of two signers',
    suspended({ ...withLevel('high'), decisions: [...byTwo, newAttempt] }),
    'second-signature',
    'senior-officer',
  ],
  ['suspended, awaiting a new review', suspended({ review: null }), 'review', 'system'],
  ['suspended, stopped', suspended({ halts: ['stop'] }), 'halted', 'senior-officer'],
  ['suspended, objected to', suspended({ objections: [OBJECTION] }), 'objection', 'senior-officer'],
  ['suspended, without support', suspended({ confirmations: [] }), 'support', 'partner-coordinator'],
  [
    'suspended, an evidence record is missing',
    suspended({ review: reviewed({ safeguards: safeguards({ open: ['SG-29'] }) }) }),
    'safeguard',
    'officer',
  ],
])('%s', (_, snapshot, about, whose) => {
  expect(whoseTurn(snapshot, deriveState(snapshot, NOW), NOW)).toMatchObject({ about, whose });
});

test('a first signature awaits the second signature until exactly the end of the time limit (T-06)', () => {
  const snapshot = readyCase({ ...withLevel('high'), ...signed(NOW) });
  const lapsesAt = new Date('2026-03-05T09:00:00Z');
  expect(nextChangeAt(snapshot, 'ready-for-decision', NOW)).toEqual(lapsesAt);
  const at = (now: Date) => {
    const derived = deriveState(snapshot, now);
    return [derived.reasons, whoseTurn(snapshot, derived, now).about];
  };
  expect([at(after(-1, lapsesAt)), at(lapsesAt)]).toEqual([
    [['T-06'], 'second-signature'],
    [[], 'decision-again'],
  ]);
});

describe('the task to close a case', () => {
  const departure = { ...DEPARTURE, departedAt: after(-DAY) };
  const arrival = { kind: 'confirmed', at: NOW, handoverAccepted: true } as const;
  const visit = (more: object) => ({ kind: 'follow-up', at: after(40 * DAY), handoverAccepted: false, ...more }) as const;
  const returned = (...visits: CaseSnapshot['arrivals']) => approvedCase({ departure, arrivals: [arrival, ...visits] });
  const refusal = { ...FIRST, outcome: 'refuse', refusedThrough: 1 } as const;
  const taskAt = (snapshot: CaseSnapshot, at: Date) => {
    const derived = deriveState(snapshot, at);
    return derived.attention.some(({ code }) => code === 'AL-100') ? whoseTurn(snapshot, derived, at).whose : null;
  };

  test.each<[string, CaseSnapshot, number, string]>([
    ['a withdrawal', readyCase({ withdrawnAt: NOW }), 30, 'officer'],
    ['a refusal', readyCase({ decisions: [refusal], lastRefusedAt: NOW }), 30, 'officer'],
    ['the last visit', returned(visit({ endsVisits: true })), 365, 'officer'],
    ['declined visits', { ...returned(), current: { ...readyCase().current!, hasDeclinedVisits: true } }, 365, 'officer'],
    ['a last visit that found danger', returned(visit({ endsVisits: true, isDanger: true })), 365, 'senior-officer'],
  ])('follows %s', (_, snapshot, days, whose) => {
    const [before, from] = [after(days * DAY - 1), after(days * DAY)];
    expect(deriveState(snapshot, before).nextChangeAt).toEqual(from);
    expect([taskAt(snapshot, before), taskAt(snapshot, from)]).toEqual([null, whose]);
  });

  test.each<[string, CaseSnapshot]>([
    ['a visit is left', returned(visit({}))],
    ['visits were resumed', returned(visit({ endsVisits: true }), visit({}))],
    ['the person has not arrived', approvedCase({ departure })],
    ['an objection is open', readyCase({ withdrawnAt: NOW, objections: [OBJECTION] })],
    ['the case is closed', readyCase({ withdrawnAt: NOW, closedAt: NOW })],
  ])('does not arise if %s', (_, snapshot) => expect(taskAt(snapshot, after(900 * DAY))).toBeNull());
});
