import { Badge } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';

const COLOURS = { proposed: 'yellow', active: 'green', 'withdrawal-asked': 'yellow', withdrawn: 'gray' } as const;

export function StatusBadge({ of }: { readonly of: components['schemas']['AddedPublisherView'] }) {
  const { t } = useTranslation('publishers');
  const status = of.isWithdrawalAsked ? 'withdrawal-asked' : of.status;
  return (
    <Badge variant="dot" tt="none" color={COLOURS[status]} miw="max-content">
      {t(`status.${status}`)}
    </Badge>
  );
}
