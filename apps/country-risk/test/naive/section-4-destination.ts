import type { NaiveCase } from './naive-case.js';

const MEMBER_STATES = 'BE BG CZ DK DE EE IE GR ES FR HR IT CY LV LT LU HU MT NL AT PL PT RO SI SK FI SE';
const takesPart = (state: string): boolean => `${MEMBER_STATES} IS NO CH LI`.split(' ').includes(state);

/** Derives the unstated facts about the person's link to the destination (docs/concepts/risk-review.md#kinds-of-destination). */
export function linkToDestination({ facts: all, persons, state }: NaiveCase): Record<string, string> {
  const facts = Object.fromEntries(Object.entries(all as Record<string, unknown>).filter(([, value]) => value !== 'unknown'));
  const country = ((facts['destinationCountry'] ?? facts['destinationRegion']) as string | undefined)?.slice(0, 2);
  const follows: Record<string, string> = {};

  const ofPrincipal = persons.find(({ role }) => role === 'principal')?.destinationAdmission ?? 'unknown';
  const admission = ofPrincipal === 'unknown' ? facts['destinationAdmission'] : ofPrincipal;
  if (admission === 'national' || (facts['nationalities'] as unknown[] | undefined)?.includes(country)) follows['ownCountry'] = 'yes';
  if (admission === 'permanent-right' && facts['stateless'] === 'yes') follows['ownCountry'] = 'yes';

  if (country !== undefined && state !== undefined) follows['euAsylumRules'] = 'yes';
  if (country !== undefined && !takesPart(country)) follows['euAsylumRules'] = 'no';
  if (state !== undefined && !takesPart(state)) follows['euAsylumRules'] = 'no';

  const places = (facts['traffickingPlaces'] ?? []) as { country: string; stage: string }[];
  const exploitedIn = places.filter(({ stage }) => stage === 'exploitation').map((place) => place.country);
  const candidates = exploitedIn.length > 0 ? exploitedIn : places.map((place) => place.country);
  if (country !== undefined && exploitedIn.includes(country)) follows['exploitedAtDestination'] = 'yes';
  else if (country !== undefined && candidates.length > 0 && !candidates.includes(country) && !candidates.includes('unknown'))
    follows['exploitedAtDestination'] = 'no';

  return Object.fromEntries(Object.entries(follows).filter(([name]) => facts[name] === undefined));
}
