import { COUNTRIES } from '@safeguard/vocabulary/countries';
import { useFormat } from './format.js';

/** Returns all countries as options, sorted by their names in the user's language. */
export function useCountries(): { readonly value: string; readonly label: string }[] {
  const format = useFormat();
  return COUNTRIES.map(([value]) => ({ value, label: format.country(value) })).sort((a, b) => a.label.localeCompare(b.label));
}
