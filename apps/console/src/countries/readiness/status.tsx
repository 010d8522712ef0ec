import { Badge } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useFormat } from '../../shared/ui/format.js';
import type { CheckStatus, Destination } from './destination.js';

const COLOURS = { incomplete: 'red', missing: 'red', expired: 'red', expiring: 'yellow', complete: 'green', current: 'green' } as const;

/** A status badge. Its colour adds no information beyond the label. */
export function StatusBadge({ status }: { readonly status: Destination['status'] | CheckStatus['status'] }) {
  const { t } = useTranslation('readiness');
  return (
    <Badge variant="dot" color={COLOURS[status]} tt="none" fw={600} miw="max-content">
      {t(`status.${status}`)}
    </Badge>
  );
}

/** Returns "Missing", or the date on which something expired or will expire. */
export function useExpiry(): (of: Pick<CheckStatus, 'status' | 'staleOn'>) => string {
  const { t } = useTranslation('readiness');
  const format = useFormat();
  return ({ status, staleOn }) =>
    staleOn === null ? t('status.missing') : t(status === 'expired' ? 'expired-on' : 'expires-on', { when: format.day(staleOn) });
}
