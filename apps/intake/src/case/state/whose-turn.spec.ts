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
} from '../../../test/standing.js';
import type { OpenSafeguard } from '../clearance/open-safeguards.js';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';
import { newCaseStanding } from './case-snapshot.js';
import type { Asked, CaseSnapshot } from './case-snapshot.js';
import { nextChangeAt } from './next-change.js';
import { deriveState } from './return-state.js';
import type { DerivedState } from './return-state.js';
import { byWeight, nextStep, whoseTurn } from './whose-turn.js';
import type { TurnAbout } from './whose-turn.js';

const standing: CaseSnapshot = newCaseStanding({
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
  ...deriveState(standing, NOW),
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

test.each([...SAFEGUARD_CODES])('%s has a question, a source, somebody whose turn it is, and a next step', (code) => {
  const { question, sources, whose, nextStep: step } = PROCESS_RULES.guidance[code];
  expect([question, sources, whose, step].every((text) => text.length > 2)).toBe(true);
});

test.each([...RETURN_STATES])('%s: one sentence, and somebody whose turn it is', (state) => {
  const { whose, sentence } = whoseTurn(standing, derived(state), NOW);
  expect([whose.length > 0, sentence.endsWith('.')]).toEqual([true, true]);
});

test('a bar that stands whatever is found says refuse; a missing paper says obtain', () => {
  expect(nextStep(open('SG-01', { standing: 'adverse' }), standing).step).toContain('Refuse the return');
  expect(nextStep(open('SG-22'), standing)).toEqual({ whose: 'lawyer', step: expect.stringContaining('EV-11') });
});

test('a destination that nobody has checked waits for the analyst, and announces no moratorium or advisory', () => {
  const unchecked = [open('SG-12'), open('SG-13'), open('SG-14'), open('SG-34', { awaits: ['SV-01'] })];
  const turn = whoseTurn(standing, derived('blocked', { openSafeguards: unchecked }), NOW);
  expect(turn).toMatchObject({ whose: 'analyst', codes: ['SG-12', 'SG-34', 'SG-14'] });
  expect(nextStep(open('SG-14'), standing)).toEqual({ whose: 'analyst', step: expect.stringContaining('Nobody has checked') });
  expect(nextStep(open('SG-14', { standing: 'adverse' }), standing)).toEqual({
    whose: 'senior-officer',
    step: expect.stringContaining('lifts it'),
  });
});

test('a missing regional assessment comes before the support that partners have yet to confirm', () => {
  const state = derived('blocked', { openSafeguards: [open('SG-34', { awaits: ['SV-01'] }), open('SG-09')] });
  expect(whoseTurn(standing, state, NOW)).toMatchObject({ whose: 'analyst', codes: ['SG-09', 'SG-34'] });
});

test.each([
  ['is not recorded', {}, 'unanswered', 'officer'],
  ['is recorded', { 'EV-31': '2999-01-01' }, 'unanswered', 'senior-officer'],
  ['has expired', { 'EV-31': '2000-01-01' }, 'unanswered', 'officer'],
  ['is followed by an adverse finding', { 'EV-31': '2999-01-01' }, 'adverse', 'officer'],
])('whose turn the senior review is when the case conference %s', (_, evidenceEnds, why, whose) => {
  const found = { ...standing, review: reviewed(), current: { ...standing.current, evidenceEnds } };
  const state = derived('blocked', { openSafeguards: [open('SG-44', { standing: why }), open('SG-49')] });
  expect(whoseTurn(found, state, NOW)).toMatchObject({ whose, codes: ['SG-44', 'SG-49'] });
});

test('a safeguard that awaits services names them', () => {
  expect(nextStep(open('SG-04', { awaits: ['SV-18'] }), standing)).toEqual({
    whose: 'partner-coordinator',
    step: expect.stringContaining('SV-18 Protection'),
  });
});

test('what bars comes before what blocks, a danger before a missing paper', () => {
  const list = [open('SG-22'), open('SG-29'), open('SG-01', { standing: 'adverse' }), open('SG-10'), open('SG-33')];
  expect(list.sort(byWeight).map(({ code }) => code)).toEqual(['SG-01', 'SG-29', 'SG-22', 'SG-10', 'SG-33']);
});

test('blocked: the weightiest safeguard speaks, and the others are counted', () => {
  const turn = whoseTurn(standing, derived('blocked', { openSafeguards: [open('SG-22'), open('SG-29'), open('SG-33')] }), NOW);
  expect(turn).toEqual({
    about: 'safeguard',
    whose: 'officer',
    sentence: expect.stringMatching(/^SG-29 .* 1 more is open\.$/),
    codes: ['SG-29', 'SG-22'],
  });
});

test('who is outside the authority has the next step once they were asked or let in, for as long as their link works, and nothing is left to the officer', () => {
  const state = derived('blocked', { openSafeguards: [open('SG-22'), open('SG-29')] });
  const turnWith = (...asked: Asked[]) => whoseTurn({ ...standing, asked }, state, NOW);
  const soon = new Date(NOW.getTime() + 1);
  const physician = { issuer: 'physician', until: soon } as const;
  // The lawyer was not asked yet.
  expect(turnWith(physician)).toMatchObject({ whose: 'officer', codes: ['SG-22', 'SG-29'] });
  expect(turnWith(physician, { issuer: 'lawyer', until: null })).toMatchObject({ whose: 'physician', codes: ['SG-29', 'SG-22'] });
  expect(turnWith({ ...physician, until: NOW }, { issuer: 'lawyer', until: null })).toMatchObject({
    whose: 'officer',
    codes: ['SG-29', 'SG-22'],
  });
  expect(nextChangeAt({ ...standing, asked: [physician] }, 'blocked', NOW)).toEqual(soon);
});

test('a halt and an objection come before every paper', () => {
  const state = derived('blocked', { openSafeguards: [open('SG-22')] });
  expect(whoseTurn({ ...standing, halts: ['stop'] }, state, NOW)).toMatchObject({ whose: 'senior-officer', codes: ['G-08'] });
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
  expect(whoseTurn({ ...standing, review }, state, NOW).codes).toEqual(codes);
});

const weighing = (overallLevel: OverallLevel): Partial<CaseSnapshot> => ({ review: reviewed({ overallLevel }) });
const signed = (decidedAt: Date): Pick<CaseSnapshot, 'decisions'> => ({ decisions: [{ ...FIRST, decidedAt }] });
const suspended = (differences: Partial<CaseSnapshot> = {}): CaseSnapshot =>
  approvedCase({ approval: { ...APPROVAL, suspension: { causes: ['G-06'], at: after(-HOUR) } }, ...differences });
const byTwo = [FIRST, { ...FIRST, step: 'second', decidedBy: 'sara.senior', decidedRole: 'senior-officer' } as const];
const anew = { ...FIRST, attempt: 2, decidedAt: after(-HOUR) };

const missedWhenAwaited = (scheduledArrivalAt: Date): CaseSnapshot =>
  approvedCase({ departure: { ...DEPARTURE, scheduledArrivalAt }, arrivals: [{ kind: 'missed', at: NOW, handoverAccepted: false }] });

test.each<[string, CaseSnapshot, TurnAbout, string]>([
  ['ready', readyCase(), 'decision', 'officer'],
  [
    'harmed before her removal was recorded',
    approvedCase({
      departure: { ...DEPARTURE, outside: true, departedAt: NOW },
      arrivals: [{ kind: 'concern', at: after(-HOUR), handoverAccepted: false, isDanger: true }],
    }),
    'danger-reported',
    'partner-coordinator',
  ],
  ['not met', missedWhenAwaited(NOW), 'not-arrived', 'partner-coordinator'],
  ['not met, and diverted since', missedWhenAwaited(after(HOUR)), 'on-the-way', 'partner-coordinator'],
  ['ready, high', readyCase(weighing('high')), 'decision', 'officer'],
  ['ready, critical', readyCase(weighing('critical')), 'decision', 'senior-officer'],
  ['one has signed', readyCase({ ...weighing('high'), ...signed(after(-HOUR)) }), 'second-signature', 'senior-officer'],
  [
    'one had signed, and the second never came',
    readyCase({ ...weighing('high'), ...signed(after(-7 * DAY)) }),
    'decision-again',
    'officer',
  ],
  ['the same, critical', readyCase({ ...weighing('critical'), ...signed(after(-7 * DAY)) }), 'decision-again', 'senior-officer'],
  [
    'one had signed for another outcome',
    readyCase({ review: reviewed({ overallLevel: 'high', outcomeDigest: 'e'.repeat(64) }), ...signed(after(-HOUR)) }),
    'decision-again',
    'officer',
  ],
  ['suspended, and all is answered', suspended(), 'reconfirmation', 'officer'],
  ['the same, high', suspended({ ...weighing('high'), decisions: byTwo }), 'reconfirmation', 'senior-officer'],
  ['the same, a child', suspended({ review: reviewed({ child: true }), decisions: byTwo }), 'reconfirmation', 'senior-officer'],
  ['suspended, and heavier than what was signed', suspended(weighing('high')), 'decision-again', 'officer'],
  ['suspended, and revised', suspended({ revision: 2, additiveSince: 2 }), 'decision-again', 'officer'],
  [
    'suspended, decided anew by one of two',
    suspended({ ...weighing('high'), decisions: [...byTwo, anew] }),
    'second-signature',
    'senior-officer',
  ],
  ['suspended, reviewed anew', suspended({ review: null }), 'review', 'system'],
  ['suspended, stopped', suspended({ halts: ['stop'] }), 'halted', 'senior-officer'],
  ['suspended, objected to', suspended({ objections: [OBJECTION] }), 'objection', 'senior-officer'],
  ['suspended, without support', suspended({ confirmations: [] }), 'support', 'partner-coordinator'],
  [
    'suspended, a paper is missing',
    suspended({ review: reviewed({ safeguards: safeguards({ open: ['SG-29'] }) }) }),
    'safeguard',
    'officer',
  ],
])('%s', (_, standing, about, whose) => {
  expect(whoseTurn(standing, deriveState(standing, NOW), NOW)).toMatchObject({ about, whose });
});

test('a first signature waits for the second until T-06 is over, and not a moment longer', () => {
  const standing = readyCase({ ...weighing('high'), ...signed(NOW) });
  const lapsesAt = new Date('2026-03-05T09:00:00Z');
  expect(nextChangeAt(standing, 'ready-for-decision', NOW)).toEqual(lapsesAt);
  const at = (now: Date) => {
    const derived = deriveState(standing, now);
    return [derived.reasons, whoseTurn(standing, derived, now).about];
  };
  expect([at(after(-1, lapsesAt)), at(lapsesAt)]).toEqual([
    [['T-06'], 'second-signature'],
    [[], 'decision-again'],
  ]);
});
