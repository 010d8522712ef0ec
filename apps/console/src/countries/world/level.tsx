import { Badge } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';

export type Level = components['schemas']['CountryListItem']['level'];
export const LEVELS = ['extreme', 'high', 'moderate', 'low', 'unknown'] as const satisfies readonly Level[];

/** From light to dark as danger grows, so that they are told apart without seeing colours. */
export const LEVEL_COLOURS: Readonly<Record<Level, string>> = {
  low: '#f3dc9b',
  moderate: '#ee9d55',
  high: '#c94a33',
  extreme: '#6d1026',
  unknown: '#9aa5af',
};

/** The colour repeats what the word says. */
export function LevelBadge({ level }: { readonly level: Level }) {
  const { t } = useTranslation('terms');
  return (
    <Badge variant="dot" color={LEVEL_COLOURS[level]} tt="none" fw={600} miw="max-content">
      {t(`level.${level}`)}
    </Badge>
  );
}
