import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { DEMONSTRATION, useMe } from '../shared/app/person.js';

/** Shown on every screen and printout of a demonstration. It has no alert role, because screen readers would announce it on each page. */
export function DemonstrationBanner() {
  const { t } = useTranslation();
  if (useMe().issuer !== DEMONSTRATION) return null;
  return (
    <Text
      className="demonstration"
      size="xs"
      fw={600}
      data-tone="waiting"
      bg="var(--tone-background)"
      c="var(--tone)"
      px="md"
      py={4}
      mx="-md"
      mt="-md"
      mb="sm"
    >
      {t('demonstration.banner')}
    </Text>
  );
}
