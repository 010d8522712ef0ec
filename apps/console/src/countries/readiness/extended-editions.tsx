import { Box, List, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';

interface ExtendedEdition {
  /** Publisher and edition. */
  readonly name: string;
  readonly extension: components['schemas']['EditionExtensionView'];
}

/** Editions in a review that two analysts have extended. */
export function ExtendedEditions({ editions }: { readonly editions: readonly ExtendedEdition[] }) {
  const { t } = useTranslation('readiness');
  const format = useFormat();
  return (
    <Box role="note" my="sm">
      <Text size="sm" fw={600}>
        {t('review.extended')}
      </Text>
      <List size="sm">
        {editions.map(({ name, extension: { months, confirmedOn } }) => (
          <List.Item key={name}>
            <bdi>{name}</bdi> · {t('edition.extended', { span: format.span(months, 'month'), when: format.day(confirmedOn) })}
          </List.Item>
        ))}
      </List>
    </Box>
  );
}
