import { NativeSelect } from '@mantine/core';
import type { ReactNode } from 'react';
import { SearchedSelect } from './searched-select.js';
import type { SearchedField } from './searched-select.js';
import { districtsOf, regionsOf } from './regions.js';

interface RegionScope {
  readonly country: string;
  /** If true, offers districts instead of the regions of return, to record where somebody lives or is received. */
  readonly districts?: boolean;
}
const choicesOf = (country: string, districts = false) => (districts ? districtsOf(country) : regionsOf(country));

interface Props extends RegionScope {
  readonly label: string;
  readonly error?: ReactNode;
  readonly required?: boolean;
  /** The label of the option for no region. `none` is its value. */
  readonly unknown: string;
  readonly none?: string;
  readonly value: string;
  readonly onChange: (code: string) => void;
}

/** Selects one region of a country. The list of names is large, so it loads only when a form needs it. */
export function RegionSelect({ country, districts, unknown, none = 'unknown', value, onChange, ...field }: Props) {
  return (
    <NativeSelect
      {...field}
      value={value}
      data={[{ value: none, label: unknown }, ...choicesOf(country, districts)]}
      onChange={({ currentTarget }) => onChange(currentTarget.value)}
    />
  );
}

/** Selects several regions of a country. */
export function RegionsSelect({ country, districts, ...field }: SearchedField & RegionScope) {
  return <SearchedSelect {...field} data={choicesOf(country, districts)} />;
}
