import { NativeSelect } from '@mantine/core';
import type { ReactNode } from 'react';
import { SearchedSelect } from './searched-select.js';
import type { SearchedField } from './searched-select.js';
import { districtsOf, regionsOf } from './regions.js';

interface Among {
  readonly country: string;
  /** Asks where somebody lives or is received, not where a return leads. */
  readonly districts?: boolean;
}
const choicesOf = (country: string, districts = false) => (districts ? districtsOf(country) : regionsOf(country));

interface Props extends Among {
  readonly label: string;
  readonly error?: ReactNode;
  readonly required?: boolean;
  /** The answer that names no region, and what is kept for it. */
  readonly unknown: string;
  readonly none?: string;
  readonly value: string;
  readonly onChange: (code: string) => void;
}

/** One region of a country. The names of all are many: fetched when a form asks for one. */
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

/** Any number of regions of a country. */
export function RegionsSelect({ country, districts, ...field }: SearchedField & Among) {
  return <SearchedSelect {...field} data={choicesOf(country, districts)} />;
}
