import { Anchor, Table, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { components } from '../../../shared/api/schema.js';
import { useFacts } from '../../../shared/facts/facts.js';
import { useRegionName } from '../../../shared/ui/region-names.js';
import { WideTable } from '../../../shared/ui/wide-table.js';
import { useFigureWording } from '../figure-wording.js';
import { useIndicatorName } from '../indicator-name.js';
import { LevelBadge } from '../level.js';
import { Indicators } from './indicators.js';

type Dimension = components['schemas']['DimensionView'];

const MOST_REASONS = 3;

/** Names the figures that have the dimension's level. */
function Reasons({ dimension: { level, indicators } }: { readonly dimension: Dimension }) {
  const { t } = useTranslation('world');
  const nameOf = useIndicatorName();
  const regionName = useRegionName();
  const wording = useFigureWording();
  if (level === 'unknown') return <Text size="sm">{t('no-indicator')}</Text>;
  const deciding = indicators.filter((one) => one.level === level).slice(0, MOST_REASONS);
  if (deciding.length === 0) return <Text size="sm">{t('regions')}</Text>;
  return deciding.map(({ indicator, title, region, value, edition, referencePeriod, origin, unit, isAdded }) => (
    <Text key={`${indicator} ${region ?? ''}`} size="sm">
      {nameOf(indicator, title)}
      {region !== null && ` (${regionName(region)})`}: <strong>{wording.value({ indicator, value, edition })}</strong>{' '}
      {isAdded === true && <bdi dir="ltr">({unit}) </bdi>}
      <Text span inherit c="dimmed">
        · <bdi>{origin === 'invented' ? t('origin.invented') : wording.period(referencePeriod)}</bdi>
      </Text>
    </Text>
  ));
}

function DimensionRows({ dimension }: { readonly dimension: Dimension }) {
  const { nameOf } = useFacts();
  const [isOpen, setOpen] = useState(false);
  const { code, level, indicators } = dimension;
  return (
    <>
      <Table.Tr>
        <Table.Th scope="row">
          {indicators.length === 0 ? (
            nameOf(code)
          ) : (
            <Anchor component="button" type="button" inherit ta="start" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
              {nameOf(code)}
            </Anchor>
          )}
        </Table.Th>
        <Table.Td>
          <LevelBadge level={level} />
        </Table.Td>
        <Table.Td>
          <Reasons dimension={dimension} />
        </Table.Td>
      </Table.Tr>
      {isOpen && (
        <Table.Tr>
          <Table.Td colSpan={3}>
            <Indicators label={nameOf(code)} indicators={indicators} />
          </Table.Td>
        </Table.Tr>
      )}
    </>
  );
}

/** One row for each dimension, with the figures that set its level. Its name opens all of its figures with their sources. */
export function Dimensions({ dimensions }: { readonly dimensions: readonly Dimension[] }) {
  const { t } = useTranslation(['world', 'information']);
  return (
    <WideTable label={t('information:dimensions.table')} head={[t('information:dimension'), t('level'), t('information:reason')]}>
      {dimensions.map((dimension) => (
        <DimensionRows key={dimension.code} dimension={dimension} />
      ))}
    </WideTable>
  );
}
