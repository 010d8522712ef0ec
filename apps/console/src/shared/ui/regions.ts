import { iso31662 } from 'iso-3166';

type Choices = { readonly value: string; readonly label: string }[];

/** Districts of one country as it calls them itself: where somebody lives or is received. ISO 3166-2 has those of Kosovo under Serbia. */
export const districtsOf = (country: string): Choices =>
  iso31662
    .filter(({ code, parent }) => (code === 'RS-KM' || parent === 'RS-KM' ? 'XK' : code.slice(0, 2)) === country)
    .sort((a, b) => a.name.localeCompare(b.name))
    .map(({ code, name }) => ({ value: code, label: name }));

/** Those to which a return can lead. Kosovo is chosen as a country, without a region: that is how it is reviewed. */
export const regionsOf = (country: string): Choices => (country === 'XK' ? [] : districtsOf(country));

export const regionName = (code: string): string => iso31662.find((region) => region.code === code)?.name ?? code;
