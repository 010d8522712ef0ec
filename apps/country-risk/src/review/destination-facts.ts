import { countryOfRegion } from '@safeguard/contracts';
import type { Facts, TraffickingPlace, Tri } from '@safeguard/contracts';
import type { ReadingRules } from '../rulebook/rulebook-content.js';
import type { ReviewCase } from './review-case.js';

/** The EU Member States and the four associated States that share the rules on responsibility for asylum claims. */
const EU_ASYLUM_STATES = new Set('AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IT LT LU LV MT NL PL PT RO SE SI SK CH IS LI NO'.split(' '));

type Known = Pick<ReviewCase, 'facts' | 'persons' | 'state'>;

const known = (value: unknown): string | undefined => (typeof value === 'string' && value !== 'unknown' ? value : undefined);

/**
 * A permanent right of residence does not by itself prove a former home: a State can grant that right to somebody who has never lived
 * there.
 */
function ownCountry({ facts, persons }: Known, country: string | undefined): Tri {
  const admission = known(persons.find(({ role }) => role === 'principal')?.destinationAdmission) ?? facts.destinationAdmission;
  const isNational = admission === 'national' || (Array.isArray(facts.nationalities) && facts.nationalities.includes(country));
  return isNational || (facts.stateless === 'yes' && admission === 'permanent-right') ? 'yes' : 'unknown';
}

function euAsylumRules(state: string | undefined, country: string | undefined, needsState: boolean): Tri {
  if ([state, country].some((code) => code !== undefined && !EU_ASYLUM_STATES.has(code))) return 'no';
  return country === undefined || (needsState && state === undefined) ? 'unknown' : 'yes';
}

/**
 * Returns whether the person was exploited at the destination. The result is unknown if no place of exploitation is recorded but another
 * trafficking stage took place in the destination country.
 */
function exploitedAtDestination({ traffickingPlaces }: Facts, country: string | undefined): Tri {
  const places = Array.isArray(traffickingPlaces) ? (traffickingPlaces as readonly TraffickingPlace[]) : [];
  if (country === undefined || places.length === 0) return 'unknown';
  const isThere = (place: TraffickingPlace): boolean =>
    place.country === country || (place.region !== undefined && countryOfRegion(place.region) === country);
  const exploitation = places.filter(({ stage }) => stage === 'exploitation');
  if (exploitation.some(isThere)) return 'yes';
  return (exploitation.length > 0 ? exploitation : places).some((place) => isThere(place) || place.country === 'unknown')
    ? 'unknown'
    : 'no';
}

/**
 * Derives facts about the person's link to the destination from other facts, and keeps any stated value. The review derives them, not
 * intake, so that stored cases get them without a new revision.
 */
export function destinationFacts(
  review: Known,
  { asylumRulesNeedState = false }: Pick<ReadingRules['review'], 'asylumRulesNeedState'>,
): Facts {
  const { facts, state } = review;
  const region = known(facts.destinationRegion);
  const country = known(facts.destinationCountry) ?? (region === undefined ? undefined : countryOfRegion(region));
  return {
    ownCountry: known(facts.ownCountry) ?? ownCountry(review, country),
    euAsylumRules: known(facts.euAsylumRules) ?? euAsylumRules(state, country, asylumRulesNeedState),
    exploitedAtDestination: known(facts.exploitedAtDestination) ?? exploitedAtDestination(facts, country),
  };
}
