import { Anchor, Group } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';

const PAGES = ['rights-sheet', 'interview-sheet', 'mechanism'] as const;

export function ReferenceLinks() {
  const { t } = useTranslation('referral-mechanism');
  return (
    <Group gap="0.25rem 1.5rem">
      {PAGES.map((page) => (
        <Anchor key={page} component={Link} href={`/${page}`} size="sm" py={2} underline="always">
          {t(`to.${page}`)}
        </Anchor>
      ))}
    </Group>
  );
}
