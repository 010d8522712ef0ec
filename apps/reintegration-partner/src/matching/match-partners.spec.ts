import type { ServiceCode } from '@safeguard/contracts';
import { facts, person } from '../../test/harness.js';
import * as fc from 'fast-check';
import { monthsOf, withHeld } from './free-days.js';
import { needOf } from '../catalogue/need/support-need.js';
import type { SupportNeed } from '../catalogue/need/support-need.js';
import { bestSet, compareSets } from './best-set.js';
import type { Choice } from './best-set.js';
import type { Candidate, OfferedService } from './candidate.js';
import { confirmationBlockers } from './continued-eligibility.js';
import { matchPartners } from './match-partners.js';
import { vettingBlockers } from './partner-eligibility.js';

const TODAY = '2027-03-01';
const service = (overrides: Partial<OfferedService> = {}): OfferedService => ({
  serviceId: 's',
  genders: [],
  mixed: false,
  excludes: [],
  places: 5,
  free: new Map(),
  ...overrides,
});
const giving = (...codes: ServiceCode[]) => new Map(codes.map((code) => [code, service()]));

function candidate(partnerId: string, overrides: Partial<Candidate> = {}): Candidate {
  return {
    partnerId,
    organisation: `org-${partnerId}`,
    placeId: `place-${partnerId}`,
    country: 'MD',
    regions: [],
    premises: ['MD-CU'],
    siteId: 'site',
    status: 'vetted',
    vettingExpiresOn: '2028-01-01',
    registrationExpiresOn: '2028-01-01',
    codeOfConductOn: '2026-01-01',
    dataProtectionUntil: '2028-01-01',
    conflicts: [],
    conflictDeclaredOn: '2026-12-01',
    languages: ['ro'],
    interpreterPaid: false,
    calendar: null,
    childCapable: true,
    competences: [],
    specialisations: ['trafficking'],
    outcomeScore: null,
    answerHours: null,
    lastTakenAt: '',
    services: giving('SV-01', 'SV-23'),
    closed: [],
    ...overrides,
  };
}

const need = (overrides: Partial<SupportNeed> = {}): SupportNeed => ({
  country: 'MD',
  region: 'MD-CU',
  window: { earliest: '2027-03-20', latest: '2027-03-22' },
  services: [
    { code: 'SV-01', reasons: ['always'] },
    { code: 'SV-23', reasons: ['always'] },
  ],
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

const settings = {
  today: TODAY,
  atOnce: 3,
  notAgain: new Set<string>(),
  termsOf: (code: ServiceCode) => ({ keptDays: code === 'SV-26' ? 365 : 30, units: 1 }),
};
const match = (partners: Candidate[], overrides: Partial<SupportNeed> = {}) => {
  const wanted = need(overrides);
  return matchPartners(
    wanted,
    wanted.services.map((each) => each.code),
    partners,
    settings,
  );
};
const asked = (partners: Candidate[], overrides: Partial<SupportNeed> = {}) =>
  match(partners, overrides).asked.map((each) => each.partnerId);

test('asks up to three partners in parallel if each could provide everything, best ranked first', () => {
  const partners = ['d', 'c', 'b', 'a'].map((id) => candidate(id));
  expect(asked(partners)).toEqual(['a', 'b', 'c']);
});

test('ranks by specialisation, then outcomes, then waiting time, then longest idle', () => {
  const partners = [
    candidate('a', { specialisations: [] }),
    candidate('b', { lastTakenAt: '2027-02-01' }),
    candidate('c', { lastTakenAt: '2026-02-01' }),
    candidate('d', { answerHours: 2 }),
    candidate('e', { outcomeScore: 0.9 }),
  ];
  expect(asked(partners)).toEqual(['e', 'd', 'c']);
});

test.each([
  ['serves another country', { country: 'AL' }, {}, 'place'],
  ['serves another region', { regions: ['MD-BA'] }, {}, 'place'],
  ['serves regions only and the region is unknown', { regions: ['MD-CU'] }, { region: null }, 'place'],
  ['receives near a place of risk', { premises: ['MD-CU'] }, { excludedPlaces: ['MD-CU'] }, 'place-excluded'],
  ['receives in a province of the region of risk', { premises: ['PH-LAS'] }, { excludedPlaces: ['PH-14'] }, 'place-excluded'],
  ['receives in a region with a province of risk', { premises: ['PH-14'] }, { excludedPlaces: ['PH-LAS'] }, 'place-excluded'],
  ['does not say where it receives', { premises: [] }, { excludedPlaces: ['MD-BA'] }, 'place-excluded'],
  ['speaks no common language', { languages: ['fr'] }, {}, 'language'],
  ['speaks only some other language', { languages: ['mis'] }, { languages: ['mis'] }, 'language'],
  ['has no interpreter and the language is unknown', {}, { languages: [] }, 'language'],
  ['takes no children', { childCapable: false }, { childCapable: true }, 'child-capable'],
  ['lacks one competence of SV-25', { competences: ['lgbti'] }, { services: [{ code: 'SV-25', reasons: ['exposedGroup'] }] }, 'competence'],
  ['is suspended', { status: 'suspended' }, {}, 'suspended'],
  ['was never vetted', { status: 'invited' }, {}, 'not-vetted'],
  ['has a vetting that ends before the planned date', { vettingExpiresOn: '2027-03-21' }, {}, 'vetting-expired'],
  ['has a registration that ended', { registrationExpiresOn: '2027-02-28' }, {}, 'registration-expired'],
  ['signed no code of conduct', { codeOfConductOn: null }, {}, 'no-code-of-conduct'],
  ['has no data-protection agreement', { dataProtectionUntil: null }, {}, 'no-data-protection-agreement'],
  ['is paid per removal', { conflicts: ['paid-per-removal'] }, {}, 'conflict-of-interest'],
  ['declared its interests more than a year ago', { conflictDeclaredOn: '2026-02-01' }, {}, 'conflict-not-declared'],
] as const)('a partner that %s is never offered, however well it ranks', (_, partner, wanted, reason) => {
  const result = match([candidate('a', { outcomeScore: 1, ...(partner as Partial<Candidate>) })], wanted);
  expect(result.asked).toEqual([]);
  expect(result.excluded[0]?.obstacles ?? []).toContain(reason);
});

test.each([
  ['fa', 'prs'],
  ['prs', 'fa-AF'],
  ['bin', 'bin'],
])('a partner that speaks %s is offered a person who speaks %s', (spoken, language) => {
  expect(match([candidate('a', { languages: [spoken] })], { languages: [language] }).asked).toHaveLength(1);
});

test('checks gender, mixed shelter and free units separately for each service', () => {
  const closed = new Map<ServiceCode, OfferedService>([
    ['SV-01', service({ genders: ['masculine'] })],
    ['SV-23', service({ places: 0 })],
    ['SV-03', service({ mixed: true })],
  ]);
  const wanted = ['SV-01', 'SV-03', 'SV-23'].map((code) => ({ code: code as ServiceCode, reasons: [] }));
  expect(match([candidate('a', { services: closed })], { services: wanted }).nobodyFor).toEqual(['SV-01', 'SV-03', 'SV-23']);
});

test("a women's shelter is not asked for a husband or an adult companion of unknown gender, but women's counselling is", () => {
  const codes = ['SV-03', 'SV-08'] as const;
  const forWomen = candidate('a', { services: new Map(codes.map((code) => [code, service({ genders: ['feminine'] })])) });
  const nobodyFor = (companion: Parameters<typeof person>[0]) => {
    const { companionGenders } = needOf(facts({ persons: [person(), person({ role: 'accompanying', ...companion })] }), []);
    return match([forWomen], { services: codes.map((code) => ({ code, reasons: [] })), companionGenders }).nobodyFor;
  };
  expect([nobodyFor({ gender: 'masculine' }), nobodyFor({ gender: 'unknown' })]).toEqual([['SV-03'], ['SV-03']]);
  expect([nobodyFor({ gender: 'feminine' }), nobodyFor({ gender: 'masculine', ageBand: '0-11' })]).toEqual([[], []]);
});

test('skips a service that excludes families or people with a disability, even if the exclusion only might apply', () => {
  const shelter = (...excludes: string[]) => new Map([['SV-01', service({ excludes })]]) as Candidate['services'];
  const services = [{ code: 'SV-01' as const, reasons: [] }];
  const two = { services, heads: { persons: 2, children: 0, adults: 2 } };
  const disabled = { services: [...services, { code: 'SV-11' as const, reasons: ['disability'] }] };
  expect(asked([candidate('a', { services: shelter('families', 'disability') })], { services })).toEqual(['a']);
  expect(match([candidate('a', { services: shelter('families') })], two).excluded[0]?.obstacles).toEqual(['families']);
  expect(asked([candidate('a', { services: shelter('disability') })], disabled)).toEqual([]);
});

test('offers a person of unknown gender only to services that are open to all', () => {
  const women = new Map([['SV-01', service({ genders: ['feminine'] })]]) as Candidate['services'];
  const services = [{ code: 'SV-01' as const, reasons: [] }];
  expect(asked([candidate('a', { services: women })], { services })).toEqual(['a']);
  expect(asked([candidate('a', { services: women })], { services, gender: 'unknown' })).toEqual([]);
});

test('counts a place as free only if it is free on every day of the travel window and the reservation period', () => {
  const asks = (code: ServiceCode, fullOn: string) => {
    const free = withHeld(new Map(), 5, monthsOf(fullOn, fullOn), 5);
    return asked([candidate('a', { services: new Map([[code, service({ free })]]) })], { services: [{ code, reasons: [] }] });
  };
  expect(asks('SV-03', '2027-03-19')).toEqual(['a']);
  expect(asks('SV-03', '2027-03-20')).toEqual([]);
  expect(asks('SV-03', '2027-04-20')).toEqual([]);
  expect(asks('SV-03', '2027-04-21')).toEqual(['a']);
  expect(asks('SV-26', '2028-02-29')).toEqual([]);
  expect(asks('SV-26', '2028-03-21')).toEqual(['a']);
});

test('splits a case among the fewest partners, with one partner per service and exactly one lead', () => {
  const wanted = (['SV-01', 'SV-05', 'SV-16', 'SV-23'] as const).map((code) => ({ code, reasons: [] }));
  const partners = [
    candidate('a', { services: giving('SV-01') }),
    candidate('b', { services: giving('SV-01', 'SV-05', 'SV-23') }),
    candidate('c', { services: giving('SV-16', 'SV-23') }),
  ];
  const result = match(partners, { services: wanted });
  expect(result.asked.map((each) => [each.partnerId, each.services])).toEqual([
    ['b', ['SV-01', 'SV-05', 'SV-23']],
    ['c', ['SV-16']],
  ]);
  expect(result.asked.filter((each) => each.leads)).toHaveLength(1);
});

test('reports the services that no partner can provide, and still asks for the rest', () => {
  const wanted = (['SV-01', 'SV-12'] as const).map((code) => ({ code, reasons: [] }));
  const result = match([candidate('a')], { services: wanted });
  expect(result.nobodyFor).toEqual(['SV-12']);
  expect(result.asked.map((each) => each.services)).toEqual([['SV-01']]);
});

test.each([
  ['the country is unknown', { country: null }],
  ['no date is planned', { window: null }],
  ['the window has passed', { window: { earliest: '2027-02-01', latest: '2027-02-28' } }],
])('nobody is asked while %s', (_, overrides) => {
  expect(asked([candidate('a')], overrides)).toEqual([]);
});

test('matching is deterministic: the order of the partners given does not matter', async () => {
  const partner = fc.record({
    partnerId: fc.constantFrom('a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'),
    outcomeScore: fc.constantFrom(null, 0.2, 0.9),
    lastTakenAt: fc.constantFrom('', '2027-01-01'),
    codes: fc.subarray(['SV-01', 'SV-05', 'SV-16', 'SV-23'] as ServiceCode[], { minLength: 1 }),
  });
  const wanted = (['SV-01', 'SV-05', 'SV-16', 'SV-23'] as const).map((code) => ({ code, reasons: [] }));
  await fc.assert(
    fc.property(fc.uniqueArray(partner, { selector: (each) => each.partnerId }), (drawn) => {
      const partners = drawn.map(({ codes, ...rest }) => candidate(rest.partnerId, { ...rest, services: giving(...codes) }));
      expect(match([...partners].reverse(), { services: wanted }).asked).toEqual(match(partners, { services: wanted }).asked);
    }),
    { numRuns: 500 },
  );
});

test('the best set matches brute force in 1,000 cases: fewest partners, then lowest rank sum, then longest idle', async () => {
  const bruteForce = (choices: readonly Choice[], wanted: number): readonly Choice[] => {
    let best: readonly Choice[] = [];
    for (let chosen = 1; chosen < 2 ** choices.length; chosen += 1) {
      const set = choices.filter((_, index) => (chosen & (1 << index)) !== 0);
      if ((set.reduce((bits, choice) => bits | choice.covers, 0) & wanted) !== wanted) continue;
      if (best.length === 0 || (set.length - best.length || compareSets(set, best)) < 0) best = set;
    }
    return best;
  };
  const ranks = (set: readonly Choice[]): number[] => set.map((choice) => choice.rank).sort((a, b) => a - b);
  const drawn = fc.array(fc.tuple(fc.nat(127), fc.constantFrom('', '2026-05-01', '2027-01-01')), { minLength: 1, maxLength: 10 });
  await fc.assert(
    fc.property(drawn, fc.integer({ min: 1, max: 127 }), (each, wanted) => {
      const choices = each.map(([covers, lastTakenAt], rank) => ({ covers, rank, lastTakenAt }));
      expect(ranks(bestSet(choices, wanted))).toEqual(ranks(bruteForce(choices, wanted)));
    }),
    { numRuns: 1_000 },
  );
});

test('if two sets of partners have the same rank sum, asks the set that has been idle longer', () => {
  const choices = [
    { covers: 1, rank: 0, lastTakenAt: '2027-02-01' },
    { covers: 2, rank: 1, lastTakenAt: '2026-01-01' },
    { covers: 5, rank: 2, lastTakenAt: '2026-01-01' },
    { covers: 6, rank: 3, lastTakenAt: '2027-01-01' },
  ];
  expect(
    bestSet(choices, 7)
      .map((choice) => choice.rank)
      .sort(),
  ).toEqual([1, 2]);
});

test('a declaration of conflicts of interest is valid for a year', () => {
  expect(vettingBlockers(candidate('a', { conflictDeclaredOn: '2026-03-01' }), TODAY)).toEqual([]);
  expect(vettingBlockers(candidate('a', { conflictDeclaredOn: '2026-02-27' }), TODAY)).toEqual(['conflict-not-declared']);
  expect(vettingBlockers(candidate('a', { conflictDeclaredOn: '2027-03-02' }), TODAY)).toEqual(['conflict-not-declared']);
});

test('a confirmation for a member of an at-risk group needs both competences until the departure', () => {
  const exposed = need({ services: [{ code: 'SV-25', reasons: ['exposedGroup'] }] });
  const against = (competences: string[], hasLeft = false) =>
    confirmationBlockers(candidate('a', { competences }), { need: exposed, hasLeft }, ['SV-01'], TODAY);
  expect([against(['lgbti', 'minority']), against(['lgbti']), against([], true)]).toEqual([[], ['competence'], []]);
});
