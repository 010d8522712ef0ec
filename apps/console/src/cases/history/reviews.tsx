import { Group, NativeSelect, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { arrow, useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { useRegionName } from '../../shared/ui/region-names.js';
import { TextList } from '../../shared/ui/text-list.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { useTitles } from '../../shared/ui/titles.js';
import { useFigureWording } from '../../countries/world/figure-wording.js';
import { useIndicatorName } from '../../countries/world/indicator-name.js';
import { CitedEditions } from './cited-editions.js';
import { Replay } from './replay.js';
import { reviewDiff } from './review-diff.js';
import type { Change, Indicator } from './review-diff.js';

type Review = components['schemas']['RiskReviewView'];
type Status = Review['safeguards'][number]['status'];

function Part({ title, items }: { readonly title: string; readonly items: readonly string[] }) {
  if (items.length === 0) return null;
  return (
    <div>
      <Text fw={600}>{title}</Text>
      <TextList size="sm" items={items} />
    </div>
  );
}

function Difference({ earlier, later }: { readonly earlier: Review; readonly later: Review }) {
  const { t, i18n } = useTranslation(['history', 'terms']);
  const titleOf = useTitles();
  const indicatorOf = useIndicatorName();
  const wording = useFigureWording();
  const regionName = useRegionName();
  const diff = reviewDiff(earlier, later);
  if (Object.values(diff).every((changes) => changes.length === 0)) return <Text>{t('reviews.same')}</Text>;
  const status = (value: Status | undefined): string => t(`status.${(value ?? 'not-applicable') as 'open'}`);
  const safeguard = ({ code, before, after }: Change<Status>): string => `${titleOf(code)}: ${arrow(status(before), status(after))}`;
  const level = (value: string | undefined): string =>
    value !== undefined && i18n.exists(`level.${value}`, { ns: 'terms' }) ? t(`terms:level.${value as 'high'}`) : t('reviews.unknown');
  const dimension = (code: string): string =>
    ['individual', 'destination', 'overall'].includes(code) ? t(`levels.${code as 'overall'}`) : titleOf(code);
  /** The key of a regional figure includes the region code. */
  const figure = (code: string, title?: string): string => {
    const [indicator = code, region] = code.split(' ');
    return indicatorOf(indicator, title) + (region === undefined ? '' : ` (${regionName(region)})`);
  };
  const formatValue = (value: Indicator | undefined): string =>
    value === undefined
      ? t('reviews.unknown')
      : `${wording.value(value)} (${t('reviews.from', { publisher: value.publisher, period: wording.period(value.referencePeriod) })})`;
  return (
    <Stack gap="sm">
      <Part title={t('reviews.new-open')} items={diff.open.map(safeguard)} />
      <Part title={t('reviews.now-satisfied')} items={diff.satisfied.map(safeguard)} />
      <Part title={t('reviews.now-gone')} items={diff.gone.map(safeguard)} />
      <Part title={t('reviews.changed')} items={diff.changed.map(safeguard)} />
      <Part
        title={t('reviews.levels')}
        items={diff.levels.map(({ code, before, after }) => `${dimension(code)}: ${arrow(level(before), level(after))}`)}
      />
      <Part
        title={t('reviews.indicators')}
        items={diff.indicators.map(
          ({ code, before, after }) => `${figure(code, (after ?? before)?.title)}: ${arrow(formatValue(before), formatValue(after))}`,
        )}
      />
    </Stack>
  );
}

/** Fetches two reviews and shows their differences. */
function ReviewComparison({ earlier, later }: { readonly earlier: string; readonly later: string }) {
  const one = api.useQuery('get', '/api/risk-reviews/{reviewId}', { params: { path: { reviewId: earlier } } });
  const other = api.useQuery('get', '/api/risk-reviews/{reviewId}', { params: { path: { reviewId: later } } });
  return (
    <Loaded query={one}>{(first) => <Loaded query={other}>{(second) => <Difference earlier={first} later={second} />}</Loaded>}</Loaded>
  );
}

/** Lists all reviews of the case and compares any two of them. */
export default function Reviews({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation(['history', 'terms']);
  const format = useFormat();
  const [chosen, choose] = useState<{ readonly earlier?: string; readonly later?: string }>({});
  const reviews = api.useQuery('get', '/api/risk-reviews', { params: { query: { caseRef } } });
  return (
    <TitledSection id="reviews" title={t('reviews.title')}>
      <Loaded query={reviews}>
        {({ items }) => {
          const [newest, before] = items;
          if (newest === undefined) return <Text>{t('reviews.none')}</Text>;
          const choices = items.map(({ reviewId, asOf, revision, overallLevel }) => ({
            value: reviewId,
            label: [format.time(asOf), t('revision', { revision }), t(`terms:level.${overallLevel as 'high'}`)].join(' · '),
          }));
          if (before === undefined)
            return (
              <Stack>
                <Text>
                  {t('reviews.one')} {choices[0]?.label}
                </Text>
                <Replay reviewId={newest.reviewId} />
                <CitedEditions reviewId={newest.reviewId} />
              </Stack>
            );
          const { earlier = before.reviewId, later = newest.reviewId } = chosen;
          return (
            <Stack>
              <Text size="sm">{t('reviews.explained')}</Text>
              <Group grow preventGrowOverflow={false}>
                <NativeSelect
                  label={t('reviews.earlier')}
                  value={earlier}
                  data={choices}
                  onChange={({ currentTarget }) => choose({ ...chosen, earlier: currentTarget.value })}
                />
                <NativeSelect
                  label={t('reviews.later')}
                  value={later}
                  data={choices}
                  onChange={({ currentTarget }) => choose({ ...chosen, later: currentTarget.value })}
                />
              </Group>
              <ReviewComparison earlier={earlier} later={later} />
              <Replay key={later} reviewId={later} />
              <CitedEditions reviewId={later} />
            </Stack>
          );
        }}
      </Loaded>
    </TitledSection>
  );
}
