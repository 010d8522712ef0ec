import { Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { useFacts } from '../../shared/facts/facts.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { Caution } from '../../shared/ui/notes.js';

interface Props {
  readonly country: string;
  readonly awaited: components['schemas']['AwaitedFromAnalystView'];
}

/** Tells the caseworker what the case needs from the analyst. */
export function WaitingNotice({ country, awaited: { checks, dimensions, reports } }: Props) {
  const { t } = useTranslation(['readiness', 'terms']);
  const format = useFormat();
  const { nameOf } = useFacts();
  const needs = [
    { title: t('need.checks'), names: checks.map((check) => t(`check.${check}`)) },
    { title: t('need.figures'), names: dimensions.map((code) => nameOf(code)) },
    { title: t('need.reports'), names: reports.map((flag) => t(`terms:flag.${flag}`)) },
  ].filter(({ names }) => names.length > 0);
  return (
    <Caution title={t('waiting', { country: format.country(country) })}>
      <Stack gap={4}>
        {needs.map(({ title, names }) => (
          <Text key={title} size="sm">
            <strong>{title}</strong>: {names.join(comma())}
          </Text>
        ))}
        <Text size="sm">{t('waiting.explained')}</Text>
      </Stack>
    </Caution>
  );
}
