import type { AgeGroup, ReferralConsentCode } from '@safeguard/contracts';
import { durationFor, lastDayOf, latestDay } from '../mechanism/duration.js';
import type { Circumstances, VaryingDuration } from '../mechanism/duration.js';
import type { FormFacts } from '../record/file-kinds.js';
import { withCorrection } from './details-correction.js';
import { broughtBy, ownOf } from './joined-files.js';
import { isOfKind, recordsOf } from './referral-file.js';
import type { ReferralFile, ReferralRecord } from './referral-file.js';

type WithRecords = Pick<ReferralFile, 'records'>;

export interface ReferredPerson extends FormFacts {
  readonly detained: boolean;
}

const united = <T>(one: readonly T[], other: readonly T[]): T[] => [...new Set([...one, ...other])];

/** A later referral adds to what is known. If it reports a child where an adult was recorded, the age is in doubt. */
const withLaterForm = (known: FormFacts, later: FormFacts): FormFacts => ({
  ...known,
  ageGroup: known.ageGroup === 'adult' && later.ageGroup !== 'adult' ? 'in-doubt' : known.ageGroup,
  gender: known.gender ?? later.gender,
  language: known.language ?? later.language,
  nationalities: united(known.nationalities, later.nationalities),
  exploitationTypes: united(known.exploitationTypes, later.exploitationTypes),
  places: [
    ...new Map([...known.places, ...later.places].map((place) => [[place.country, place.region, place.stage].join(), place])).values(),
  ],
  interpreterNeeded: later.interpreterNeeded === true || (known.interpreterNeeded ?? later.interpreterNeeded),
  dependants: (later.dependants ?? -1) > (known.dependants ?? -1) ? later.dependants : known.dependants,
  rights: known.rights ?? later.rights,
  urgency: later.urgency === null ? known.urgency : united(known.urgency ?? [], later.urgency),
  screening: {
    ...later.screening,
    ...known.screening,
    ...Object.fromEntries(Object.entries(later.screening).filter(([, answer]) => answer === 'yes')),
  },
});

function amended(known: FormFacts, record: ReferralRecord): FormFacts {
  if (isOfKind(record, 'form')) return withLaterForm(known, record.facts);
  if (isOfKind(record, 'details')) return withCorrection(known, record.facts);
  if (isOfKind(record, 'urgent-need')) return { ...known, urgency: united(known.urgency ?? [], record.facts.needs) };
  return isOfKind(record, 'age') ? { ...known, ...record.facts } : known;
}

interface Known {
  readonly at: Date;
  readonly facts: FormFacts;
  readonly childSince: Date | null;
}

/** Returns what is known after each record. A referral always begins with its form, and a joined referral counts from its join. */
function timeline({ records }: WithRecords): Known[] {
  const all: Known[] = [];
  for (const record of ownOf(records)) {
    const before = all.at(-1);
    const at = before === undefined ? record.happenedAt : record.recordedAt;
    const joined = isOfKind(record, 'join') ? timeline({ records: broughtBy(record, records) }).at(-1) : undefined;
    const known = before === undefined ? (record.facts as FormFacts) : amended(before.facts, record);
    const facts = joined === undefined ? known : withLaterForm(known, joined.facts);
    const since = Math.min(...[before?.childSince, joined?.childSince, at].map((each) => each?.getTime() ?? Infinity));
    all.push({ at, facts, childSince: countsAsChild(facts.ageGroup) ? new Date(since) : null });
  }
  return all;
}

const isDetained = ({ urgency }: FormFacts): boolean => urgency?.includes('detained') === true;

/** Returns the form's data with its later corrections applied. */
export function personOf(file: WithRecords): ReferredPerson {
  const facts = timeline(file).at(-1)?.facts as FormFacts;
  return { ...facts, detained: isDetained(facts) };
}

/** A person whose age is in doubt is treated as a child. */
export const countsAsChild = (ageGroup: AgeGroup): boolean => ageGroup !== 'adult';

/**
 * Whether the person was ever recorded as a child. A later finding of adulthood is one side of an age dispute, so matching still allows for
 * another birth year.
 */
export const isReferredAsChild = (file: WithRecords): boolean =>
  [...recordsOf(file, 'form'), ...recordsOf(file, 'age')].some(({ facts }) => countsAsChild(facts.ageGroup));

/** Returns since when the person has continuously counted as a child, or null for an adult. */
export const childSince = (file: WithRecords): Date | null => timeline(file).at(-1)?.childSince ?? null;

const circumstancesOf = (facts: FormFacts): Circumstances => ({
  isChild: countsAsChild(facts.ageGroup),
  isDetained: isDetained(facts),
});

/**
 * Returns the circumstances that set decision deadlines. Screening and border procedures are short, so they use the deadlines for
 * detention. The periods that protect the person are unchanged.
 */
export const decisionCircumstancesOf = (facts: FormFacts): Circumstances => ({
  ...circumstancesOf(facts),
  isDetained: isDetained(facts) || facts.urgency?.includes('border-procedure') === true,
});

/**
 * Returns the last day of a period that protects the person. The longest duration that ever applied is used, so a change of circumstances
 * never shortens it.
 */
export function protectedThrough(file: ReferralFile, start: Date, duration: VaryingDuration): string {
  const all = timeline(file);
  const first = Math.max(0, all.findLastIndex(({ at }) => at <= start)); // prettier-ignore
  const durations = new Set(all.slice(first).map(({ facts }) => durationFor(duration, circumstancesOf(facts))));
  return latestDay([...durations].map((each) => lastDayOf(start, each, file.mechanism.calendar)));
}

const latestConsent = (file: WithRecords, code: ReferralConsentCode, recipient?: string): boolean | undefined =>
  recordsOf(file, 'consent').findLast(
    // A withdrawal that names no recipient covers all of them.
    ({ facts }) => facts.code === code && (facts.recipient === undefined || facts.recipient === recipient),
  )?.facts.given;

/** Withdrawing consent to the referral (CN-08) stops all sharing. */
export const hasConsent = (file: WithRecords, code: ReferralConsentCode, recipient?: string): boolean =>
  latestConsent(file, code, recipient) === true && latestConsent(file, 'CN-08') !== false;
