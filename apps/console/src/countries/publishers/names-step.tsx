import { Button, NativeSelect, SimpleGrid, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useCountries } from '../../shared/ui/countries.js';
import { arrow, comma, useFormat } from '../../shared/ui/format.js';
import { Step } from './step.js';
import { LEAVE_OUT } from './uploaded-table.js';
import type { Table, UploadedTable } from './uploaded-table.js';

/**
 * Lets the user assign a country to each unrecognised name, or skip the name. Similar names are offered first, but never chosen
 * automatically.
 */
export function NamesStep({ table: { recognised, unresolved }, file }: { readonly table: Table; readonly file: UploadedTable }) {
  const { t } = useTranslation('publishers');
  const format = useFormat();
  const countries = useCountries();
  const decide = (names: readonly string[], choice: string): void =>
    file.change({ names: [...new Map([...file.draft.names, ...names.map((name) => [name, choice] as const)])] });
  const open = unresolved.filter((one) => file.choiceOf(one) === '').map(({ name }) => name);
  return (
    <Step number={3} title={t('names')} hint={t(unresolved.length === 0 ? 'names.done' : 'names.hint')}>
      {unresolved.length > 0 && (
        <SimpleGrid cols={{ base: 1, sm: 2, lg: 3 }} style={{ alignItems: 'end' }}>
          {unresolved.map((one) => (
            <NativeSelect
              key={one.name}
              label={<bdi style={{ overflowWrap: 'anywhere' }}>{one.name}</bdi>}
              required
              value={file.choiceOf(one)}
              onChange={({ currentTarget }) => decide([one.name], currentTarget.value)}
              data={[
                '',
                { value: LEAVE_OUT, label: t('names.leave-out') },
                ...[
                  { group: t('names.similar'), items: one.suggestions.map((value) => ({ value, label: format.country(value) })) },
                  { group: t('names.others'), items: countries.filter(({ value }) => !one.suggestions.includes(value)) },
                ].filter(({ items }) => items.length > 0),
              ]}
            />
          ))}
        </SimpleGrid>
      )}
      {unresolved.length > 1 && (
        <Button variant="default" size="xs" w="fit-content" onClick={() => decide(open, LEAVE_OUT)}>
          {t('names.leave-out-rest')}
        </Button>
      )}
      <details>
        <Text component="summary" size="sm" py={4} display="list-item" style={{ cursor: 'pointer' }}>
          {t('names.recognised', { count: format.number(recognised.length) })}
        </Text>
        <SimpleGrid component="ul" cols={{ base: 1, sm: 2, lg: 3 }} verticalSpacing={2} p={0} style={{ listStyle: 'none' }}>
          {recognised.map(({ name, countries: codes }) => (
            <Text component="li" size="sm" key={name}>
              {arrow(name, codes.map((code) => format.country(code)).join(comma()))}
            </Text>
          ))}
        </SimpleGrid>
      </details>
    </Step>
  );
}
