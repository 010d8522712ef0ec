import { regionContains } from '@safeguard/contracts';
import type { Facts, TravelWindow } from '@safeguard/contracts';
import { ownTransitCountries } from '../../person/facts/contradictions.js';
import type { MadeFor } from '../../vault/identity-vault/encrypted-values.js';
import type { PastRevision } from './case-history.js';

export interface MadeForPlan {
  /** For a record about the journey, the travel window that it was made for. Null if there was none. */
  readonly plannedFor: TravelWindow | null;
  readonly madeFor?: MadeFor;
}
type ScopedRecord = MadeForPlan & { readonly kind: string; readonly outcome: string };

/**
 * Evidence kinds that apply to one country only. An assessment, agreement or consent for one country says nothing about another
 * (docs/concepts/evidence.md; SG-02, "for this place").
 */
const COUNTRY_SPECIFIC_KINDS: readonly string[] = [
  ...['EV-01', 'EV-02', 'EV-03', 'EV-04', 'EV-05', 'EV-06', 'EV-12', 'EV-13', 'EV-18'],
  ...['EV-20', 'EV-21', 'EV-22', 'EV-23', 'EV-24', 'EV-26', 'EV-28', 'EV-31', 'EV-34', 'EV-35', 'EV-36'],
];
/**
 * Evidence kinds that apply to one region only: risk assessment, safety plan, home assessment, region note, child care arrangement, travel
 * plan, available treatment and interview.
 */
const REGION_SPECIFIC_KINDS: readonly string[] = ['EV-01', 'EV-02', 'EV-04', 'EV-06', 'EV-20', 'EV-22', 'EV-23', 'EV-36'];
/** Evidence kinds that apply only to one journey's dates and route: the travel plan and a specialist's opinion. */
const JOURNEY_SPECIFIC_KINDS: readonly string[] = ['EV-22', 'EV-35'];
/** Escort types that provide care, from the lowest level to the highest. */
const CARING_ESCORTS: readonly string[] = ['social', 'medical'];

const stated = (value: unknown): string | null => (typeof value === 'string' && value !== 'unknown' ? value : null);

/** Returns the destination, route and escort that a record filed today would apply to. */
export const currentEvidenceScope = (facts: Facts): MadeFor & { readonly transit: readonly string[] } => ({
  country: stated(facts.destinationCountry),
  region: stated(facts.destinationRegion),
  transit: Array.isArray(facts.transitCountries) ? (facts.transitCountries as readonly string[]) : [],
  escort: stated(facts.escortType),
});

/**
 * Returns the dates and place for which a record was made. A place that was not yet known is the first one entered since, and so are a
 * travel plan's dates.
 * @param since the revision that filed the record, and all later ones
 */
export function scopeWhenFiled(kind: string, since: readonly PastRevision[]): Required<MadeForPlan> {
  const filed = since[0]?.content;
  const isAboutJourney = JOURNEY_SPECIFIC_KINDS.includes(kind);
  const dated = kind === 'EV-22' ? since.find(({ content }) => content.window !== null)?.content : filed;
  const country = since.find(({ content }) => content.country !== null)?.content.country ?? null;
  const located = since.find(({ content }) => country !== null && content.country === country && content.region !== null);
  const transit = filed?.facts.transitCountries as MadeFor['transit'] | undefined;
  const wasPlanned = (escort: string): boolean => since.some(({ content }) => content.facts.escortType === escort);
  return {
    plannedFor: isAboutJourney ? (dated?.window ?? null) : null,
    madeFor: {
      country,
      region: located?.content.region ?? null,
      transit: isAboutJourney || kind === 'EV-01' ? (transit ?? null) : null,
      escort: isAboutJourney ? (CARING_ESCORTS.findLast(wasPlanned) ?? null) : null,
    },
  };
}

/** Returns whether a record applies to the return's current destination, route and escort. An adverse finding applies everywhere. */
export function isForPlace({ kind, outcome, madeFor }: Omit<ScopedRecord, 'plannedFor'>, facts: Facts): boolean {
  // An asylum record is country-specific if it shows that the destination takes over the claim (F-LP-16).
  const isCountrySpecific = COUNTRY_SPECIFIC_KINDS.includes(kind) || (kind === 'EV-09' && facts.responsibleStateTransfer === 'yes');
  if (outcome === 'adverse' || madeFor === undefined || !isCountrySpecific) return true;
  const { country, region, transit, escort } = currentEvidenceScope(facts);
  if (country !== null && madeFor.country !== null && country !== madeFor.country) return false;
  const isElsewhere = region !== null && madeFor.region !== null && regionContains(madeFor.region, region) !== 'yes';
  if (isElsewhere && REGION_SPECIFIC_KINDS.includes(kind)) return false;
  const wasKnown = (transitCountry: string): boolean => madeFor.transit?.includes(transitCountry) ?? false;
  // An assessment does not apply after a country of nationality is added to the route, because the person may have fled that country. An
  // assessor must judge this, not the officer who books the journey.
  if (kind === 'EV-01') return ownTransitCountries(facts).every(wasKnown);
  return !JOURNEY_SPECIFIC_KINDS.includes(kind) || (transit.every(wasKnown) && providesSameCare(escort, stated(madeFor.escort)));
}

/**
 * Returns whether the current escort provides at least the same care as before. A person who is fit to travel with a nurse may not be fit
 * without a nurse.
 */
const providesSameCare = (now: string | null | undefined, then: string | null): boolean =>
  now == null || then === null || CARING_ESCORTS.indexOf(now) >= CARING_ESCORTS.indexOf(then);

/**
 * Returns whether evidence applies to the travel window. Journey evidence counts for any window within the window it was made for. A travel
 * plan recorded without dates applies to the first dates set. A specialist's opinion (EV-35) must be made for known dates.
 */
function isForWindow({ kind, outcome, plannedFor }: ScopedRecord, window: TravelWindow | null): boolean {
  if (!JOURNEY_SPECIFIC_KINDS.includes(kind) || outcome === 'adverse' || window === null) return true;
  return plannedFor === null ? kind === 'EV-22' : plannedFor.earliest <= window.earliest && window.latest <= plannedFor.latest;
}

/** Returns whether a stored record applies to the return's current dates, destination and escort. */
export const isForPlan = (record: ScopedRecord, window: TravelWindow | null, facts: Facts): boolean =>
  isForWindow(record, window) && isForPlace(record, facts);
