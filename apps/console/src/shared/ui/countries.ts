import { COUNTRIES } from '@safeguard/vocabulary/countries';
import { useFormat } from './format.js';

/** Every country to choose from, in the order of the names that the reader's language has for them. */
export function useCountries(): { readonly value: string; readonly label: string }[] {
  const format = useFormat();
  return COUNTRIES.map(([value]) => ({ value, label: format.country(value) })).sort((a, b) => a.label.localeCompare(b.label));
}
