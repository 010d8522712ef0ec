import { countryOfRegion } from '@safeguard/contracts';
import type { Facts, TraffickingPlace, Tri } from '@safeguard/contracts';
import type { ReviewCase } from './review-case.js';

/** The EU Member States and the four associated States that share the rules on responsibility for asylum claims. */
const EU_ASYLUM_STATES = new Set('AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IT LT LU LV MT NL PL PT RO SE SI SK CH IS LI NO'.split(' '));

type Known = Pick<ReviewCase, 'facts' | 'persons' | 'state'>;

const known = (value: unknown): string | undefined => (typeof value === 'string' && value !== 'unknown' ? value : undefined);

/** A permanent right alone does not show a former home: a State can grant it to somebody who has never lived there. */
function ownCountry({ facts, persons }: Known, country: string | undefined): Tri {
  const admission = known(persons.find(({ role }) => role === 'principal')?.destinationAdmission) ?? facts.destinationAdmission;
  const isNational = admission === 'national' || (Array.isArray(facts.nationalities) && facts.nationalities.includes(country));
  return isNational || (facts.stateless === 'yes' && admission === 'permanent-right') ? 'yes' : 'unknown';
}

function euAsylumRules(state: string | undefined, country: string | undefined): Tri {
  if ([state, country].some((code) => code !== undefined && !EU_ASYLUM_STATES.has(code))) return 'no';
  return country === undefined ? 'unknown' : 'yes';
}

/** While no place of exploitation is recorded, any other stage in the destination country leaves the question open. */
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
 * What other facts show about the person's link to the destination. A stated value is kept. The review derives these, not intake, so
 * that stored cases have them without a new revision.
 */
export function destinationFacts(review: Known): Facts {
  const { facts, state } = review;
  const region = known(facts.destinationRegion);
  const country = known(facts.destinationCountry) ?? (region === undefined ? undefined : countryOfRegion(region));
  return {
    ownCountry: known(facts.ownCountry) ?? ownCountry(review, country),
    euAsylumRules: known(facts.euAsylumRules) ?? euAsylumRules(state, country),
    exploitedAtDestination: known(facts.exploitedAtDestination) ?? exploitedAtDestination(facts, country),
  };
}
