import { Button, List, Table, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { arrow, useFormat } from '../../shared/ui/format.js';
import { useRegionName } from '../../shared/ui/region-names.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { WideTable } from '../../shared/ui/wide-table.js';
import { useFigureWording } from '../world/figure-wording.js';
import { useIndicatorName } from '../world/indicator-name.js';

type Difference = components['schemas']['ValueDifferenceView'];
type EventDifference = components['schemas']['EventDifferenceView'];

const INITIAL_ROWS = 100;

/** Lists each value in the file that differs from the value currently in use. */
export function Differences({ differences, all }: { readonly differences: readonly Difference[]; readonly all: number }) {
  const { t } = useTranslation('analyst');
  const format = useFormat();
  const [shown, setShown] = useState(INITIAL_ROWS);
  const nameOf = useIndicatorName();
  const regionName = useRegionName();
  const wording = useFigureWording();
  return (
    <TitledSection id="differences" title={t('differences', { count: format.number(all) })}>
      {differences.length === 0 ? (
        <Text c="dimmed">{t('differences.none')}</Text>
      ) : (
        <WideTable label={t('menu.imports')} head={[t('event.country'), t('indicator'), t('before'), t('after'), t('period')]}>
          {differences.slice(0, shown).map(({ country, region, indicator, title, from, to, older }) => (
            <Table.Tr key={`${country} ${region ?? ''} ${indicator}`}>
              <Table.Th scope="row">
                {format.country(country)}
                {region !== null && ` (${regionName(region)})`}
              </Table.Th>
              <Table.Td>{nameOf(indicator, title)}</Table.Td>
              <Table.Td>{from == null ? '–' : wording.value({ ...from, indicator })}</Table.Td>
              <Table.Td>{wording.value({ ...to, indicator })}</Table.Td>
              <Table.Td>
                {format.day(to.referenceEnd)}
                {older && ` (${t('older')})`}
              </Table.Td>
            </Table.Tr>
          ))}
        </WideTable>
      )}
      {differences.length > shown && (
        <Button mt="xs" variant="default" onClick={() => setShown(differences.length)}>
          {t('differences.all')}
        </Button>
      )}
    </TitledSection>
  );
}

export function EventDifferences({ differences }: { readonly differences: readonly EventDifference[] }) {
  const { t } = useTranslation('analyst');
  const format = useFormat();
  if (differences.length === 0) return null;
  const labelOf = (value: 'yes' | 'no' | 'unknown' | null): string => (value === null ? t('value.over') : t(`value.${value}`));
  return (
    <TitledSection id="event-differences" title={t('menu.events')}>
      <List>
        {differences.map(({ country, flag, key, text, from, to, since, ends }) => (
          <List.Item key={`${country} ${flag} ${key}`}>
            {format.country(country)}: <span lang="en">{text}</span> ·{' '}
            {arrow(labelOf(from), to === null && since !== null ? t('value.past') : labelOf(to))}
            {from === to && since !== null && ` · ${format.day(since)}`}
            {ends !== null && to !== 'yes' && to !== from && ` · ${t('override.waits')}`}
          </List.Item>
        ))}
      </List>
    </TitledSection>
  );
}
