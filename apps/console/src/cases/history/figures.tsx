import { List } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { useFigureWording } from '../../countries/world/figure-wording.js';
import { useIndicatorName } from '../../countries/world/indicator-name.js';
import type { Destination, Indicator } from './review-diff.js';

const MAX_FIGURES = 5;

/**
 * Returns the destination figures that a condition used: the figures of the dimension it names, or the figures that determined the overall
 * level.
 */
function figuresBehind({ dimensions = [], level }: Destination, conditions: readonly string[]): readonly Indicator[] {
  const named = new Set(conditions.flatMap((condition) => /\bc\.(D\d+)/.exec(condition)?.[1] ?? []));
  const isOverall = conditions.some((condition) => condition.includes('r.overall'));
  return dimensions
    .filter((dimension) => named.has(dimension.code) || (isOverall && dimension.level === level))
    .flatMap((dimension) => dimension.indicators.filter((indicator) => indicator.level === dimension.level))
    .slice(0, MAX_FIGURES);
}

interface Props {
  readonly destination: Destination;
  readonly conditions: readonly string[];
}

/** Lists destination figures with their publisher and reference period. */
export default function Figures({ destination, conditions }: Props) {
  const { t } = useTranslation('history');
  const { answerOf } = useFacts();
  const wording = useFigureWording();
  const nameOf = useIndicatorName();
  const figures = figuresBehind(destination, conditions);
  if (figures.length === 0) return null;
  return (
    <List size="sm" aria-label={t('reviews.indicators')}>
      {figures.map(({ indicator, title, level, publisher, referencePeriod }) => (
        <List.Item key={`${indicator} ${referencePeriod}`}>
          {nameOf(indicator, title)}: {answerOf(level)} (<bdi>{publisher}</bdi>, <bdi>{wording.period(referencePeriod)}</bdi>)
        </List.Item>
      ))}
    </List>
  );
}
