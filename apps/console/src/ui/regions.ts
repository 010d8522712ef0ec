import { iso31662 } from 'iso-3166';

/** Regions of one country as it calls them itself. Kosovo is chosen as a country: that is how it is reviewed. */
export const regionsOf = (country: string): { readonly value: string; readonly label: string }[] =>
  iso31662
    .filter(({ code, parent }) => code.startsWith(`${country}-`) && code !== 'RS-KM' && parent !== 'RS-KM')
    .sort((a, b) => a.name.localeCompare(b.name))
    .map(({ code, name }) => ({ value: code, label: name }));

export const regionName = (code: string): string => iso31662.find((region) => region.code === code)?.name ?? code;
