import { COUNTRIES } from './countries.js';
import { SUBDIVISIONS } from './regions.js';

const ALPHA2 = new Set(COUNTRIES.map(([alpha2]) => alpha2));
const ALPHA2_BY_ALPHA3 = new Map(COUNTRIES.map(([alpha2, alpha3]) => [alpha3, alpha2]));
const REGIONS = new Set(Object.entries(SUBDIVISIONS).flatMap(([country, parts]) => parts.split(' ').map((part) => `${country}-${part}`)));

export function isCountryCode(value: unknown): value is string {
  return typeof value === 'string' && ALPHA2.has(value);
}

export function isRegionCode(value: unknown): value is string {
  return typeof value === 'string' && REGIONS.has(value);
}

export { FURTHER_LANGUAGES, languageNamesIn, OTHER_LANGUAGE, primaryLanguageOf } from './spoken-languages.js';

/**
 * Checks for an ISO 639-1, -2 or -3 code in lower case, optionally with a BCP 47 script or region subtag. Checks only the format, because
 * the registry has 8,000 entries.
 */
export function isLanguageCode(value: unknown): value is string {
  return typeof value === 'string' && /^[a-z]{2,3}(-[A-Za-z0-9]{2,8}){0,2}$/.test(value);
}

/** ISO 3166-1 alpha-3 to alpha-2; undefined for codes that are not ISO (KSV, ROM, …). */
export function alpha2Of(alpha3: string): string | undefined {
  return ALPHA2_BY_ALPHA3.get(alpha3);
}
