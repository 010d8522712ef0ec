import { NativeSelect, SimpleGrid, Table as Grid } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { WideTable } from '../../shared/ui/wide-table.js';
import { RowFilters } from './row-filters.js';
import { Step } from './step.js';
import { TableResult } from './table-result.js';
import type { Layout, Table } from './uploaded-table.js';

/** The number of columns shown besides the chosen columns. It is limited because some tables have a thousand columns. */
const COLUMNS_SHOWN = 6;
const HEADER_ROWS_OFFERED = 30;

const labelOf = ({ letter, title }: Table['columns'][number]): string => (title === '' ? letter : `${letter} · ${title}`);

/** The first rows, with the chosen columns in bold. */
function Sample({ table: { columns, sample, layout, filters } }: { readonly table: Table }) {
  const { t } = useTranslation('publishers');
  const chosen = [layout.countryColumn, layout.valueColumn, layout.yearColumn, ...filters.map(({ column }) => column)];
  const shown = columns
    .map((column, index) => ({ ...column, index, isChosen: chosen.includes(column.letter) }))
    .filter(({ index, isChosen }) => index < COLUMNS_SHOWN || isChosen);
  return (
    <WideTable label={t('sample')} head={[t('row'), ...shown.map(labelOf)]}>
      {sample.map(({ row, cells }) => (
        <Grid.Tr key={row}>
          <Grid.Th scope="row" fw={400} c="dimmed">
            {row}
          </Grid.Th>
          {shown.map(({ index, isChosen }) => (
            <Grid.Td key={index} {...(isChosen ? { fw: 650, bg: 'var(--mantine-primary-color-light)' } : {})}>
              <bdi>{cells[index]}</bdi>
            </Grid.Td>
          ))}
        </Grid.Tr>
      ))}
    </WideTable>
  );
}

/** Asks where the figures are in the file. Changing the sheet or header row makes the server detect the columns again. */
export function TableStep({ table, onChange }: { readonly table: Table; readonly onChange: (layout: Layout) => void }) {
  const { t } = useTranslation('publishers');
  const { layout, sheets } = table;
  const columns = table.columns.map((column) => ({ value: column.letter, label: labelOf(column) }));
  /** Sets one choice, and drops those that depend on it. */
  const field = (name: 'countryColumn' | 'valueColumn' | 'yearColumn' | 'decimalMark', ...dependent: (keyof Layout)[]) => ({
    label: t(`layout.${name}`),
    value: layout[name] ?? '',
    onChange: ({ currentTarget: { value } }: { currentTarget: { value: string } }) => {
      const kept = Object.entries(layout).filter(([key]) => key !== name && !dependent.includes(key as keyof Layout));
      onChange(Object.fromEntries(value === '' ? kept : [...kept, [name, value]]));
    },
  });
  const none = { value: '', label: t('none') };
  const headerRows = Array.from({ length: Math.max(HEADER_ROWS_OFFERED, layout.headerRow) }, (_, index) => String(index + 1));
  return (
    <Step number={2} title={t('table')} hint={t('table.hint')}>
      <SimpleGrid cols={{ base: 1, sm: 2, lg: 3 }} style={{ alignItems: 'end' }}>
        {sheets.length > 1 && (
          <NativeSelect
            label={t('layout.sheet')}
            data={[...sheets]}
            value={layout.sheet}
            onChange={({ currentTarget }) => onChange({ sheet: currentTarget.value })}
          />
        )}
        <NativeSelect
          label={t('layout.headerRow')}
          data={[{ value: '0', label: t('none') }, ...headerRows]}
          value={String(layout.headerRow)}
          onChange={({ currentTarget }) => onChange({ sheet: layout.sheet, headerRow: Number(currentTarget.value) })}
        />
        <NativeSelect {...field('countryColumn')} required data={columns} />
        <NativeSelect {...field('valueColumn', 'decimalMark')} required data={['', ...columns]} />
        <NativeSelect {...field('yearColumn')} data={[none, ...columns]} />
        {layout.valueColumn !== undefined && (
          <NativeSelect
            {...field('decimalMark')}
            required
            data={['', { value: 'point', label: t('decimal.point') }, { value: 'comma', label: t('decimal.comma') }]}
          />
        )}
      </SimpleGrid>
      <RowFilters table={table} columns={columns} onChange={onChange} />
      <Sample table={table} />
      <TableResult table={table} />
    </Step>
  );
}
