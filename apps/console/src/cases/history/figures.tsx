import { List } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { useIndicatorName } from '../../countries/world/indicator-name.js';
import type { Destination, Indicator } from './review-diff.js';

const MOST = 5;

/** Figures of the destination that a condition looked at: of the dimension it names, or those that made the level what it is. */
function figuresBehind({ dimensions = [], level }: Destination, conditions: readonly string[]): readonly Indicator[] {
  const named = new Set(conditions.flatMap((condition) => /\bc\.(D\d+)/.exec(condition)?.[1] ?? []));
  const isOverall = conditions.some((condition) => condition.includes('r.overall'));
  return dimensions
    .filter((dimension) => named.has(dimension.code) || (isOverall && dimension.level === level))
    .flatMap((dimension) => dimension.indicators.filter((indicator) => indicator.level === dimension.level))
    .slice(0, MOST);
}

interface Props {
  readonly destination: Destination;
  readonly conditions: readonly string[];
}

/** What is known of the destination, who says so and for when. */
export default function Figures({ destination, conditions }: Props) {
  const { t } = useTranslation('history');
  const { answerOf } = useFacts();
  const nameOf = useIndicatorName();
  const figures = figuresBehind(destination, conditions);
  if (figures.length === 0) return null;
  return (
    <List size="sm" aria-label={t('reviews.indicators')}>
      {figures.map(({ indicator, title, level, publisher, referencePeriod }) => (
        <List.Item key={`${indicator} ${referencePeriod}`}>
          {nameOf(indicator, title)}: {answerOf(level)} (<bdi>{publisher}</bdi>, <bdi>{referencePeriod}</bdi>)
        </List.Item>
      ))}
    </List>
  );
}
