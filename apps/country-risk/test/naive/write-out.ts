import type { CodedPerson } from '@safeguard/contracts';
import type { ExampleInput } from '../../src/worked-example/example-input.js';
import type { NaiveCase } from './naive-case.js';

const TODAY = '2026-01-15';
const NOBODY_KNOWS = {
  ageBand: 'unknown',
  gender: 'unknown',
  destinationAdmission: 'unknown',
  travelFitness: 'unknown',
  bestInterestsOutcome: 'unknown',
  childHeard: 'unknown',
};

const UNDER_18 = ['0-11', '12-15', '16-17', 'under-18'];

/** F-ID-06: `isChild` no goes only with `not-a-child`, a band under 18 only with yes. Whom anything calls a child is one. */
function whetherChild({ facts = {}, persons = [] }: ExampleInput): unknown {
  const { isChild, ageBand, ageInDoubt = 'unknown', childSituation } = facts as NaiveCase['facts'];
  const ages = [ageBand, persons.find(({ role }) => role === 'principal')?.ageBand].filter((age) => age !== undefined && age !== 'unknown');
  const isDenied = isChild === 'no' && !['not-a-child', 'unknown'].includes(String(childSituation ?? 'unknown'));
  if (ageInDoubt === 'yes' || ages.some((age) => UNDER_18.includes(String(age))) || isDenied) return 'yes';
  // F-ID-06: unknown if ageBand or ageInDoubt is unknown.
  return isChild === 'no' && (ages.length === 0 || ageInDoubt === 'unknown') ? 'unknown' : isChild;
}

/** Without what bears no date and lies beside a finding against the return: it does not answer it, for nobody knows which is newer. */
function countingOf({ evidence = [] }: ExampleInput, today: string): NonNullable<ExampleInput['evidence']> {
  const records = evidence.filter((one) => typeof one !== 'string');
  const against = records.filter(({ outcome, validUntil }) => outcome === 'adverse' && (validUntil ?? today) >= today);
  const isDenied = (kind: string): boolean => against.some((finding) => finding.kind === kind);
  return evidence.filter((one) => {
    if (typeof one === 'string') return !isDenied(one);
    return one.outcome === 'adverse' || one.validFrom !== undefined || !isDenied(one.kind);
  });
}

/** What a case leaves to be understood. */
export function writeOut(input: ExampleInput): NaiveCase {
  const today = input.asOf ?? TODAY;
  const evidence = countingOf(input, today);
  const window = input.travelWindow === undefined ? { earliest: today, latest: today } : input.travelWindow;
  const record = { outcome: 'favourable', basis: 'issued', issuerRole: 'guardian', validFrom: today, validUntil: null } as const;
  const { level, flags: said, crisisSince, crisisOnTheWaySince, ...dimensions } = input.destination ?? {};
  // c.regionAffected: unknown while crisisEvent is maybe.
  const isSure = ['yes', 'no'].includes(said?.['crisisEvent'] ?? 'unknown');
  const flags = isSure ? said : { ...said, regionAffected: 'unknown' };
  const incomplete = level === 'unknown' || Object.values(dimensions).includes('unknown') ? 'yes' : 'no';
  return {
    facts: { ...input.facts, isChild: whetherChild(input) } as NaiveCase['facts'],
    listed: evidence.filter((one) => typeof one === 'string'),
    evidence: evidence.flatMap((one) => (typeof one === 'string' ? [] : [{ ...record, ...one }])),
    persons: (input.persons ?? []).map((person): CodedPerson => ({ ...NOBODY_KNOWS, ...person })),
    state: input.state,
    today,
    window,
    destinationLevel: level ?? 'unknown',
    dimensions: dimensions as NaiveCase['dimensions'],
    flags: { profileIncomplete: incomplete, placeWarned: 'no', ...flags },
    // EV-01 falls with a later crisis event once regionAffected is yes, or with one in a transit country.
    crises: [flags?.['regionAffected'] === 'yes' ? crisisSince : undefined, crisisOnTheWaySince].filter((day) => day !== undefined),
    // SG-11: a note from before the crisis that lasts does not speak of it.
    crisisNow: said?.['crisisEvent'] === 'no' ? undefined : crisisSince,
    confirmed: (input.confirmed ?? []).filter((service) => input.declined?.includes(service) !== true),
  };
}
