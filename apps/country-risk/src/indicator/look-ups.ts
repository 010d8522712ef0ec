import { addDays } from '@safeguard/contracts';
import { isInvented } from '../country/invented-values.js';
import type { ProfileSnapshot } from '../country/profile.js';
import type { ParsedEdition, ParsedValue } from './import-format.js';

/** A feed that is read every hour does not change every profile each time. */
export const RENEWED_AFTER_DAYS = 7;

/**
 * Whether the silence of a file means anything. A part of a list is no look, not even at the countries that it names, whose other events
 * may stand in the rest; nor is a copy that is older than one applied before.
 */
export const isLook = ({ lookedUp }: ParsedEdition, isOvertaken: boolean): boolean => lookedUp?.isOfWorld === true && !isOvertaken;

/** A look is at every country, also where the source says nothing: a value for each profile whose last look is older than a week. */
export function lookUps(
  { lookedUp, publisher, edition, licence, flags }: ParsedEdition,
  source: string,
  profiles: ReadonlyMap<string, ProfileSnapshot>,
): ParsedValue[] {
  if (lookedUp === undefined) return [];
  const { on, indicator } = lookedUp;
  const since = addDays(on, -RENEWED_AFTER_DAYS);
  const isRecent = (country: string): boolean =>
    profiles
      .get(country)
      ?.indicators.some(
        (value) => value.indicator === indicator && value.region === null && value.referenceEnd > since && !isInvented(value),
      ) === true;
  const countries = new Set([...profiles.keys(), ...flags.map(({ country }) => country)]);
  return [...countries]
    .filter((country) => !isRecent(country))
    .map((country) => ({
      ...{ country, region: null, indicator, value: 'yes', publisher, edition, licence, source },
      ...{ referencePeriod: on, referenceEnd: on },
    }));
}
