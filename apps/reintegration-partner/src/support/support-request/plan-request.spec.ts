import type { ServiceCode } from '@safeguard/contracts';
import { confirmationRefusal } from '../confirmation/confirmation-checks.js';
import type { Match } from '../../matching/match-partners.js';
import type { SupportNeed } from '../../catalogue/need/support-need.js';
import { coverageGaps } from './coverage.js';
import type { CaseOnRecord, LiveConfirmation, OfferOnRecord } from './plan-request.js';
import { partnersAsked, planClosed, planRequest } from './plan-request.js';

const need = (overrides: Partial<SupportNeed> = {}): SupportNeed => ({
  country: 'MD',
  region: 'MD-CU',
  window: { earliest: '2027-03-20', latest: '2027-03-22' },
  services: (['SV-01', 'SV-23'] as const).map((code) => ({ code, reasons: ['always'] })),
  heads: { persons: 1, children: 0, adults: 1 },
  ageBand: 'adult',
  gender: 'feminine',
  languages: ['ro'],
  childCapable: false,
  accessibility: [],
  excludedPlaces: [],
  companionGenders: [],
  monitoringDeclined: false,
  ...overrides,
});
const confirmation = (overrides: Partial<LiveConfirmation> = {}): LiveConfirmation => ({
  confirmationId: 'c1',
  partnerId: 'p1',
  services: ['SV-01', 'SV-23'],
  coversFrom: '2027-03-15',
  coversTo: '2027-03-28',
  country: 'MD',
  region: 'MD-CU',
  persons: 1,
  children: 0,
  premises: ['MD-BA'],
  ...overrides,
});
const offer = (partnerId: string, state: OfferOnRecord['state'], overrides: Partial<OfferOnRecord> = {}): OfferOnRecord => ({
  offerId: `o-${partnerId}`,
  partnerId,
  services: ['SV-01', 'SV-23'],
  state,
  declineReason: null,
  ...overrides,
});
const record = (overrides: Partial<CaseOnRecord> = {}): CaseOnRecord => ({ need: need(), confirmations: [], offers: [], ...overrides });

/** One partner, `p9`, can give anything. */
const find = (_: SupportNeed, wanted: readonly ServiceCode[], notAgain: ReadonlySet<string>): Match => ({
  asked: ['p1', 'p2', 'p9']
    .filter((id) => wanted.length > 0 && !notAgain.has(id))
    .slice(-1)
    .map((partnerId) => ({
      partnerId,
      organisation: partnerId,
      placeId: 'x',
      services: wanted,
      rank: 1,
      reasons: { specialisations: [], outcomeScore: 0, answerHours: 0, lastTakenAt: '' },
      leads: true,
    })),
  nobodyFor: [],
  excluded: [],
});

test('the first plan requests every needed service', () => {
  const plan = planRequest({ need: null, confirmations: [], offers: [] }, need(), find);
  expect(plan.asked.map((each) => [each.partnerId, each.services])).toEqual([['p9', ['SV-01', 'SV-23']]]);
  expect(partnersAsked(plan)).toBe(1);
});

test('an unchanged need asks no partner twice', () => {
  const plan = planRequest(record({ offers: [offer('p1', 'open')] }), need(), find);
  expect(plan).toMatchObject({ asked: [], released: [], goingOn: [{ partnerId: 'p1' }] });
  expect(partnersAsked(plan)).toBe(1);
});

test('a confirmation that still covers carries over to the next revision, and open offers end', () => {
  const moved = need({ window: { earliest: '2027-03-24', latest: '2027-03-28' } });
  const plan = planRequest(record({ confirmations: [confirmation()], offers: [offer('p2', 'open')] }), moved, find);
  expect(plan).toMatchObject({ nobodyFor: [], ended: [], asked: [], released: [{ partnerId: 'p2' }] });
});

test.each([
  ['the window moves out', { window: { earliest: '2027-03-27', latest: '2027-03-29' } }, {}, 'date'],
  ['the window becomes unknown', { window: null }, {}, 'date'],
  ['the region changes', { region: 'MD-BA' }, {}, 'place'],
  ['the country changes', { country: 'AL', region: null }, { region: null }, 'place'],
  ['a place of risk lies where the partner is', { excludedPlaces: ['MD-BA'] }, {}, 'place-excluded'],
  ['one more person comes', { heads: { persons: 2, children: 0, adults: 2 } }, {}, 'units'],
])('a confirmation ends when %s, and the services are requested again', (_, change, given, gap) => {
  const plan = planRequest(record({ confirmations: [confirmation(given)], offers: [offer('p1', 'confirmed')] }), need(change), find);
  expect(coverageGaps(confirmation(given), need(change))).toContain(gap);
  expect(plan.ended.map((each) => each.confirmationId)).toEqual(['c1']);
  expect(plan.asked[0]?.services).toEqual(['SV-01', 'SV-23']);
});

test('a confirmation for the whole country covers each of its regions', () => {
  expect(coverageGaps(confirmation({ region: null }), need({ region: 'MD-BA' }))).toEqual([]);
});

test('requests an additional service without requesting the confirmed services again', () => {
  const wider = need({ services: (['SV-01', 'SV-06', 'SV-23'] as const).map((code) => ({ code, reasons: [] })) });
  const plan = planRequest(record({ confirmations: [confirmation()], offers: [offer('p1', 'confirmed')] }), wider, find);
  expect(plan.kept).toHaveLength(1);
  expect(plan.asked[0]?.services).toEqual(['SV-06']);
});

test('asks the next partner when a partner does not reply, and still lets the first partner reply', () => {
  const plan = planRequest(record({ offers: [offer('p9', 'silent'), offer('p1', 'declined')] }), need(), find);
  expect(plan.asked.map((each) => each.partnerId)).toEqual(['p2']);
  expect(plan.goingOn.map((each) => each.partnerId)).toEqual(['p9']);
});

test('asks a partner that has other services to take over a withdrawn service, unless it was already asked for it', () => {
  const wider = need({ services: (['SV-01', 'SV-06', 'SV-23'] as const).map((code) => ({ code, reasons: [] })) });
  const asked = (p9: Partial<OfferOnRecord>) => {
    const offers = [offer('p9', 'confirmed', p9), offer('p2', 'withdrawn')];
    const confirmations = [confirmation({ partnerId: 'p9' })];
    return planRequest({ need: wider, confirmations, offers }, wider, find).asked.map((each) => [each.partnerId, each.services]);
  };
  expect(asked({})).toEqual([['p9', ['SV-06']]]);
  expect(asked({ declineReason: 'capacity' })).toEqual([['p1', ['SV-06']]]);
  expect(asked({ services: ['SV-01', 'SV-06', 'SV-23'] })).toEqual([['p1', ['SV-06']]]);
});

test('after the need changes, partners that declined are asked again, unless they had a conflict of interest', () => {
  const moved = need({ window: { earliest: '2027-05-01', latest: '2027-05-02' } });
  const declined = (reason: 'capacity' | 'conflict-of-interest') =>
    record({ offers: [offer('p9', 'declined', { declineReason: reason })] });
  expect(planRequest(declined('capacity'), moved, find).asked[0]?.partnerId).toBe('p9');
  expect(planRequest(declined('conflict-of-interest'), moved, find).asked[0]?.partnerId).toBe('p2');
});

test('a closed case keeps no confirmation and asks no partner', () => {
  const plan = planClosed(record({ confirmations: [confirmation()], offers: [offer('p2', 'silent'), offer('p1', 'confirmed')] }));
  expect(plan).toMatchObject({ kept: [], asked: [], ended: [{ confirmationId: 'c1' }], released: [{ partnerId: 'p2' }] });
  expect(partnersAsked(plan)).toBe(0);
});

test.each([
  [undefined, {}],
  ['request-closed', { closed: true }],
  ['window-passed', { need: need({ window: null }) }],
  ['window-passed', { need: need({ country: null }) }],
  ['window-not-covered', { need: need({ window: { earliest: '2027-03-27', latest: '2027-03-29' } }) }],
])('a confirmation needs an open case, a destination and every planned day (%#): refused as %s', (slug, change) => {
  const answer = { ...confirmation(), conflictOfInterest: false };
  const asked = { closed: false, need: need(), today: '2027-03-01', offered: answer.services, partnerObstacles: [], left: null };
  expect(confirmationRefusal(answer, { ...asked, taken: new Set(), ...change })?.slug).toBe(slug);
});
