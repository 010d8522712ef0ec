import { Anchor, Table, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { components } from '../../../shared/api/schema.js';
import { useFormat } from '../../../shared/ui/format.js';
import { SideNote } from '../../../shared/ui/notes.js';
import { useRegionName } from '../../../shared/ui/region-names.js';
import { WideTable } from '../../../shared/ui/wide-table.js';
import { useFigureWording } from '../figure-wording.js';
import { useIndicatorName } from '../indicator-name.js';

type Indicator = components['schemas']['IndicatorView'];

function Source({ indicator: { publisher, edition, licence, source, origin } }: { readonly indicator: Indicator }) {
  const { t, i18n } = useTranslation('world');
  const wording = useFigureWording();
  if (origin === 'invented')
    return (
      <Text size="sm" fw={600} lang={i18n.language}>
        {t('origin.invented')}
      </Text>
    );
  const name = `${publisher}, ${wording.edition(edition)}`;
  return (
    <>
      {/^https:\/\//.test(source) ? (
        <Anchor href={source} target="_blank" rel="noreferrer" size="sm">
          {name}
        </Anchor>
      ) : (
        <Text size="sm">{name}</Text>
      )}
      <Text size="xs" c="dimmed" lang={licence === 'facts' ? i18n.language : undefined}>
        {wording.licence(licence)}
      </Text>
      {origin !== undefined && (
        <Text size="xs" c="dimmed" lang={i18n.language}>
          {t(`origin.${origin}`)}
        </Text>
      )}
    </>
  );
}

/** Lists each value with what it measures, its age and its source. */
export function Indicators({ label, indicators }: { readonly label: string; readonly indicators: readonly Indicator[] }) {
  const { t } = useTranslation(['world', 'terms']);
  const format = useFormat();
  const nameOf = useIndicatorName();
  const regionName = useRegionName();
  const wording = useFigureWording();
  const levelOf = (isFresh: boolean, level: string): string => (isFresh ? level : t('stale-floor', { level }));
  return (
    <WideTable label={label} head={[t('indicator'), t('value'), t('level'), t('period'), t('age'), t('source')]}>
      {indicators.map((one) => (
        <Table.Tr key={`${one.indicator} ${one.region ?? ''}`}>
          <Table.Th scope="row">
            {nameOf(one.indicator, one.title)}
            {one.region !== null && ` (${regionName(one.region)})`}
            {one.isAdded === true && <SideNote size="xs">{t('added')}</SideNote>}
          </Table.Th>
          <Table.Td lang={wording.value(one) === one.value ? 'en' : undefined}>
            {wording.value(one)}
            {one.isAdded === true && <SideNote size="xs">{one.unit}</SideNote>}
          </Table.Td>
          <Table.Td>
            {one.level === null ? t(one.fresh ? 'shown-only' : 'stale') : levelOf(one.fresh, t(`terms:level.${one.level}`))}
          </Table.Td>
          <Table.Td>{wording.period(one.referencePeriod)}</Table.Td>
          <Table.Td>
            {format.age(one.ageDays)}
            {one.fresh && <SideNote size="xs">{t('until', { when: format.day(one.staleOn) })}</SideNote>}
            {one.extension !== undefined && (
              <Text size="xs" fw={600}>
                {t('extended', { span: format.span(one.extension.months, 'month') })}
              </Text>
            )}
          </Table.Td>
          <Table.Td lang="en">
            <Source indicator={one} />
          </Table.Td>
        </Table.Tr>
      ))}
    </WideTable>
  );
}
