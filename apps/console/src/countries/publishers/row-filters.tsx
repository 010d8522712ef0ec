import { NativeSelect, SimpleGrid } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { Layout, Table } from './uploaded-table.js';

/** The server's limit. */
const MAX_FILTERS = 10;

type Filter = Pick<Table['filters'][number], 'column' | 'value'>;

interface Props {
  readonly table: Table;
  readonly columns: readonly { readonly value: string; readonly label: string }[];
  readonly onChange: (layout: Layout) => void;
}

/** A line for each filter, and an empty one for adding another. */
export function RowFilters({ table: { layout, filters }, columns, onChange }: Props) {
  const { t } = useTranslation('publishers');
  const replace = (index: number, next: Filter): void => {
    const all = [...filters.slice(0, index), next, ...filters.slice(index + 1)].filter(({ column }) => column !== '');
    const kept = Object.entries(layout).filter(([name]) => !['filterColumn', 'filterValue', 'decimalMark'].includes(name));
    onChange({ ...Object.fromEntries(kept), filters: all.map(({ column, value }) => (value === null ? column : `${column}=${value}`)) });
  };
  const free = (own: string) => columns.filter(({ value }) => value === own || filters.every(({ column }) => column !== value));
  return [...filters, { column: '', value: null, values: [] }].slice(0, MAX_FILTERS).map(({ column, value, values }, index) => (
    // Keyed by position, so that the focus stays in a line when its column is chosen.
    <SimpleGrid key={index} role="group" aria-label={t('filter', { number: index + 1 })} cols={{ base: 1, sm: 2, lg: 3 }}>
      <NativeSelect
        label={t(index === 0 ? 'layout.filterColumn' : 'filter.also')}
        data={[{ value: '', label: t('none') }, ...free(column)]}
        value={column}
        onChange={({ currentTarget }) => replace(index, { column: currentTarget.value, value: null })}
      />
      {column !== '' && (
        <NativeSelect
          label={t('layout.filterValue')}
          required
          data={['', ...values]}
          value={value ?? ''}
          onChange={({ currentTarget }) => replace(index, { column, value: currentTarget.value === '' ? null : currentTarget.value })}
        />
      )}
    </SimpleGrid>
  ));
}
