import { iso31662 } from 'iso-3166';

type Choices = { readonly value: string; readonly label: string }[];

/**
 * Returns a country's districts under their local names, to record where somebody lives or is received. ISO 3166-2 lists Kosovo's districts
 * under Serbia.
 */
export const districtsOf = (country: string): Choices =>
  iso31662
    .filter(({ code, parent }) => (code === 'RS-KM' || parent === 'RS-KM' ? 'XK' : code.slice(0, 2)) === country)
    .sort((a, b) => a.name.localeCompare(b.name))
    .map(({ code, name }) => ({ value: code, label: name }));

/** Returns the possible regions of return. Kosovo is chosen as a country without a region, because it is reviewed that way. */
export const regionsOf = (country: string): Choices => (country === 'XK' ? [] : districtsOf(country));

export const regionName = (code: string): string => iso31662.find((region) => region.code === code)?.name ?? code;
