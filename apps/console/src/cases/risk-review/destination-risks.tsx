import { Anchor, List, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { WORLD } from '../../countries/world/area.js';
import { useFigureWording } from '../../countries/world/figure-wording.js';
import { useIndicatorName } from '../../countries/world/indicator-name.js';
import { isOpenTo } from '../../shared/app/area.js';
import { useMe } from '../../shared/app/person.js';
import { useFacts } from '../../shared/facts/facts.js';
import { Disclosure } from '../../shared/ui/disclosure.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';
import { useRegionName } from '../../shared/ui/region-names.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import type { Destination } from '../history/review-diff.js';
import { Level } from './level.js';

type Dimension = NonNullable<Destination['dimensions']>[number];

const WORST_FIRST = ['extreme', 'high', 'unknown', 'moderate', 'low'];

/** One dimension's bars, which open to the figures that set its level. */
function DimensionLine({ code, level, indicators, isRegional }: Dimension & { readonly isRegional: boolean }) {
  const { t } = useTranslation(['risk-review', 'terms']);
  const { nameOf } = useFacts();
  const indicatorName = useIndicatorName();
  const regionName = useRegionName();
  const wording = useFigureWording();
  const figures = indicators.filter((figure) => figure.level === level);
  return (
    <Disclosure title={nameOf(code)} status={<Level level={level} isCompact />}>
      <Text size="sm">{level === 'unknown' ? t('destination.no-figure') : t(`terms:level.${level as 'high'}`)}</Text>
      <List size="sm">
        {figures.map(({ indicator, title, region, value, edition, publisher, referencePeriod }) => (
          <List.Item key={`${indicator} ${region ?? ''}`}>
            {indicatorName(indicator, title)}
            {region !== null && ` (${regionName(region)})`}: <bdi>{wording.value({ indicator, value, edition })}</bdi>{' '}
            <Text span size="xs" c="dimmed">
              <bdi>{publisher}</bdi>
              {comma()}
              <bdi>{wording.period(referencePeriod)}</bdi>
            </Text>
          </List.Item>
        ))}
      </List>
      {isRegional && figures.some(({ region }) => region === null) && <SideNote size="xs">{t('destination.national')}</SideNote>}
    </Disclosure>
  );
}

/** Names the destination and any current warning, and lists its dimensions, worst first. */
export function DestinationRisks({ destination: { country, region, flags = {}, dimensions = [] } }: { readonly destination: Destination }) {
  const me = useMe();
  const { nameOf } = useFacts();
  const format = useFormat();
  const regionName = useRegionName();
  if (typeof country !== 'string') return null;
  const warnings = Object.keys(flags).filter((flag) => flags[flag] === 'yes');
  return (
    <div>
      <Text size="sm" className="risk-place">
        <span>
          {isOpenTo(me, WORLD) ? (
            <Anchor component={Link} href={`/countries/${country}`} inherit underline="always">
              {format.country(country)}
            </Anchor>
          ) : (
            format.country(country)
          )}
          {typeof region === 'string' && `${comma()}${regionName(region)}`}
        </span>
        {warnings.map((flag) => (
          <StatusBadge key={flag} tone="danger">
            {nameOf(flag)}
          </StatusBadge>
        ))}
      </Text>
      {dimensions
        .toSorted((a, b) => WORST_FIRST.indexOf(a.level) - WORST_FIRST.indexOf(b.level))
        .map((dimension) => (
          <DimensionLine key={dimension.code} {...dimension} isRegional={typeof region === 'string'} />
        ))}
    </div>
  );
}
