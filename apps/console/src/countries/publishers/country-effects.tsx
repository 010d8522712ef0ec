import { Button, Table, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { arrow, useFormat } from '../../shared/ui/format.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { WideTable } from '../../shared/ui/wide-table.js';
import { LevelBadge } from '../world/level.js';

type Effect = components['schemas']['CountryEffectView'];

const INITIAL_ROWS = 25;
const isRaised = ({ dimensionWith, dimensionWithout }: Effect): boolean => dimensionWith !== dimensionWithout;

/** Lists each country's value and its effect on the dimension, with raised levels first. */
export function CountryEffects({ countries, dimension }: { readonly countries: readonly Effect[]; readonly dimension: string }) {
  const { t } = useTranslation(['publishers', 'terms']);
  const format = useFormat();
  const [isAll, showAll] = useState(false);
  const sorted = countries
    .map((effect) => ({ ...effect, name: format.country(effect.country) }))
    .sort((a, b) => Number(isRaised(b)) - Number(isRaised(a)) || a.name.localeCompare(b.name));
  return (
    <TitledSection id="effects" title={t('countries')}>
      <Text mb="xs">
        {t('countries.summary', { all: format.number(countries.length), raised: format.number(countries.filter(isRaised).length) })}
      </Text>
      <WideTable label={t('countries.table')} head={[t('country'), t('value'), t('value.level'), dimension, t('period-end')]}>
        {sorted.slice(0, isAll ? undefined : INITIAL_ROWS).map((effect) => {
          const before = t(`terms:level.${effect.dimensionWithout}`);
          const after = t(`terms:level.${effect.dimensionWith}`);
          return (
            <Table.Tr key={effect.country}>
              <Table.Th scope="row">{effect.name}</Table.Th>
              <Table.Td>{format.number(Number(effect.value))}</Table.Td>
              <Table.Td>{effect.level === null ? t('value.stale') : <LevelBadge level={effect.level} />}</Table.Td>
              <Table.Td miw={140} {...(isRaised(effect) ? { fw: 650 } : { c: 'dimmed' })}>
                {isRaised(effect) ? arrow(before, after) : t('unchanged', { level: before })}
              </Table.Td>
              <Table.Td style={{ whiteSpace: 'nowrap' }}>{format.day(effect.referenceEnd)}</Table.Td>
            </Table.Tr>
          );
        })}
      </WideTable>
      {!isAll && sorted.length > INITIAL_ROWS && (
        <Button mt="xs" variant="default" onClick={() => showAll(true)}>
          {t('countries.all')}
        </Button>
      )}
    </TitledSection>
  );
}
