import type { components } from '../../shared/api/schema.js';

export type Mapping = components['schemas']['ImportMappingDto'];
export type ColumnMapping = components['schemas']['ColumnMappingDto'];
export type Inspection = components['schemas']['InspectionView'];

const sameText = (a: string, b: string): boolean => a.trim().toLowerCase() === b.trim().toLowerCase();

export const mappingOf = ({ columns }: Mapping, column: string): ColumnMapping =>
  columns?.find((each) => sameText(each.column, column)) ?? { column };

export const withColumn = (mapping: Mapping, changed: ColumnMapping): Mapping => ({
  ...mapping,
  columns: [...(mapping.columns ?? []).filter(({ column }) => !sameText(column, changed.column)), changed],
});

export const mappedValue = ({ values }: ColumnMapping, value: string): string | undefined =>
  values?.find(({ from }) => sameText(from, value))?.to;

/** Maps a cell value to `to`, or removes its mapping if `to` is undefined. */
export const withValue = (column: ColumnMapping, from: string, to: string | undefined): ColumnMapping => ({
  ...column,
  values: [...(column.values ?? []).filter((each) => !sameText(each.from, from)), ...(to === undefined ? [] : [{ from, to }])],
});

/** Builds the mapping parameter. If it is omitted, the server uses the mapping saved for the source. */
export const mappingQuery = (mapping: Mapping | undefined): { mapping?: string } =>
  mapping === undefined ? {} : { mapping: JSON.stringify(mapping) };
