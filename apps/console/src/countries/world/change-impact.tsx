import { Paper, SimpleGrid, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';

function Count({ label, value, isGrave = false }: { readonly label: string; readonly value: string; readonly isGrave?: boolean }) {
  return (
    <Paper withBorder p="sm" {...(isGrave ? { bd: '2px solid var(--mantine-color-error)' } : {})}>
      <Text component="dt" size="sm">
        {label}
      </Text>
      <Text component="dd" fz="1.6rem" fw={650} {...(isGrave ? { c: 'var(--mantine-color-error)' } : {})}>
        {value}
      </Text>
    </Paper>
  );
}

/** The two counts that every preview shows. */
export function ChangeImpact({ impact }: { readonly impact: components['schemas']['ChangeImpactView'] }) {
  const { t } = useTranslation('world');
  const format = useFormat();
  const { changedReturns, suspendedApprovals } = impact;
  const note = suspendedApprovals === null ? 'counts.unavailable' : changedReturns === 0 ? 'counts.none' : 'counts.explained';
  return (
    <Stack gap="xs" maw={640}>
      <SimpleGrid component="dl" cols={{ base: 1, xs: 2 }} spacing="xs" m={0}>
        <Count label={t('counts.changed')} value={format.atMost(changedReturns)} />
        <Count
          label={t('counts.suspended')}
          value={suspendedApprovals === null ? t('counts.unknown') : format.atMost(suspendedApprovals)}
          isGrave={suspendedApprovals !== 0}
        />
      </SimpleGrid>
      <SideNote>{t(note)}</SideNote>
    </Stack>
  );
}
