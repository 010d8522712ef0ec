import { Badge } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';

export type Level = components['schemas']['CountryListItem']['level'];
export const LEVELS = ['extreme', 'high', 'moderate', 'low', 'unknown'] as const satisfies readonly Level[];

/** The colours darken as the risk grows, so that they can be told apart without colour vision. */
export const LEVEL_COLOURS: Readonly<Record<Level, string>> = {
  low: '#f3dc9b',
  moderate: '#ee9d55',
  high: '#c94a33',
  extreme: '#6d1026',
  unknown: '#9aa5af',
};

/** A risk level badge. Its colour adds no information beyond the label. */
export function LevelBadge({ level }: { readonly level: Level }) {
  const { t } = useTranslation('terms');
  return (
    <Badge variant="dot" color={LEVEL_COLOURS[level]} tt="none" fw={600} miw="max-content">
      {t(`level.${level}`)}
    </Badge>
  );
}
