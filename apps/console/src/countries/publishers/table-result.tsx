import { Alert, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { comma, isolated, useFormat } from '../../shared/ui/format.js';
import { Caution } from '../../shared/ui/notes.js';
import type { Table } from './uploaded-table.js';

/** Summarises what the current choices would import, for which period, and what they leave out. */
export function TableResult({ table }: { readonly table: Table }) {
  const { t } = useTranslation('publishers');
  const format = useFormat();
  const { layout, range, years, notAvailable, undated, leftOut, unnamedRows, hasRepeats } = table;
  const listed = (cells: Table['notAvailable']): string =>
    cells.map(({ name, text }) => (text === '' ? isolated(name) : `${isolated(name)} (${isolated(text)})`)).join(comma());
  return (
    <Stack role="status" gap="xs" style={{ overflowWrap: 'anywhere' }}>
      {layout.valueColumn !== undefined && (
        <Text size="sm">
          {range === null ? t('range.none') : t('range', { min: format.number(range.min), max: format.number(range.max) })}
        </Text>
      )}
      {years.length > 0 && (
        <Text size="sm">
          <Text span inherit fw={600}>
            {years.map(({ year, countries }) => t('period.year', { end: format.day(`${year}-12-31`), count: countries })).join(' ')}
          </Text>{' '}
          {t('period.check')}
        </Text>
      )}
      {notAvailable.length > 0 && <Text size="sm">{t('not-available', { names: listed(notAvailable) })}</Text>}
      {leftOut.length > 0 && <Text size="sm">{t('left-out', { names: leftOut.map(isolated).join(comma()) })}</Text>}
      {undated.length > 0 && (
        <Alert color="red" role="note">
          {t('undated', { names: listed(undated) })}
        </Alert>
      )}
      {unnamedRows > 0 && <Caution>{t('unnamed', { count: unnamedRows })}</Caution>}
      {hasRepeats && <Caution>{t(layout.yearColumn === undefined ? 'repeats' : 'repeats.in-year')}</Caution>}
    </Stack>
  );
}
