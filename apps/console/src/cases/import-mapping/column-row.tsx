import { NativeSelect, Paper, SimpleGrid, Stack, Text, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { SideNote } from '../../shared/ui/notes.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { mappedValue, withValue } from './mapping.js';
import type { ColumnMapping, Inspection } from './mapping.js';

interface Props {
  readonly column: Inspection['columns'][number];
  readonly fields: Inspection['fields'];
  readonly chosen: ColumnMapping;
  readonly onChange: (chosen: ColumnMapping) => void;
}

const IGNORE = 'ignore';
/** A sentinel for an unmapped value. No field has this value. */
const UNMAPPED = '?';
const DATE_ORDERS = ['day-first', 'month-first'] as const;

function Status({ column: { field, isStored, isDuplicate }, chosen }: Pick<Props, 'column' | 'chosen'>) {
  const { t } = useTranslation('import-mapping');
  if (isDuplicate) return <StatusBadge tone="waiting">{t('status.duplicate')}</StatusBadge>;
  if (field === null && chosen.field === undefined) return <StatusBadge tone="waiting">{t('status.unrecognised')}</StatusBadge>;
  return isStored ? null : <StatusBadge tone="neutral">{t('status.not-stored')}</StatusBadge>;
}

function UnknownValue({ value, column: { choices }, chosen, onChange }: Omit<Props, 'fields'> & { readonly value: string }) {
  const { t } = useTranslation('import-mapping');
  const to = mappedValue(chosen, value);
  const common = { label: t('value', { value }), description: to === undefined ? t('value.unmapped') : undefined };
  if (choices.length === 0)
    return (
      <TextInput
        {...common}
        value={to ?? ''}
        onChange={({ currentTarget }) => onChange(withValue(chosen, value, currentTarget.value || undefined))}
      />
    );
  return (
    <NativeSelect
      {...common}
      value={to ?? UNMAPPED}
      data={[{ value: UNMAPPED, label: t('choose') }, { value: '', label: t('value.empty') }, ...choices]}
      onChange={({ currentTarget }) =>
        onChange(withValue(chosen, value, currentTarget.value === UNMAPPED ? undefined : currentTarget.value))
      }
    />
  );
}

/** One column of the file: its title, sample values, and how it is read. */
export function ColumnRow({ column, fields, chosen, onChange }: Props) {
  const { t } = useTranslation('import-mapping');
  const title = column.title === '' ? column.column : column.title;
  // The user must choose explicitly to ignore an unrecognised column, because it may be a renamed column of court orders.
  const field = chosen.field ?? column.field ?? (column.isDuplicate ? IGNORE : '');
  const dateOrder = chosen.dateOrder ?? column.dateOrder;
  return (
    <Paper component="li" withBorder p="xs">
      <SimpleGrid cols={{ base: 1, sm: 2 }} spacing="xs" role="group" aria-label={title}>
        <Stack gap={2} align="flex-start" style={{ overflowWrap: 'anywhere' }}>
          <Text fw={600}>
            <bdi>{title}</bdi> <Status column={column} chosen={chosen} />
          </Text>
          <SideNote>
            {column.samples.length === 0 && t('empty')}
            {column.samples.map((sample, index) => (
              <span key={sample}>
                {index > 0 && ' · '}
                <bdi>{sample}</bdi>
              </span>
            ))}
          </SideNote>
        </Stack>
        <Stack gap="xs">
          <NativeSelect
            label={t('meaning')}
            value={field}
            data={[
              ...(field === '' ? [{ value: '', label: t('choose'), disabled: true }] : []),
              { value: IGNORE, label: t('ignore') },
              ...fields,
            ]}
            onChange={({ currentTarget }) => onChange({ column: chosen.column, field: currentTarget.value })}
          />
          {column.needsDateOrder && (
            <NativeSelect
              label={t('date-order')}
              error={dateOrder === null ? t('date-order.open') : undefined}
              value={dateOrder ?? ''}
              data={[
                { value: '', label: t('choose'), disabled: true },
                ...DATE_ORDERS.map((value) => ({ value, label: t(`date-order.${value}`) })),
              ]}
              onChange={({ currentTarget }) => onChange({ ...chosen, dateOrder: currentTarget.value as (typeof DATE_ORDERS)[number] })}
            />
          )}
          {column.unknownValues.map((value) => (
            <UnknownValue key={value} value={value} column={column} chosen={chosen} onChange={onChange} />
          ))}
        </Stack>
      </SimpleGrid>
    </Paper>
  );
}
