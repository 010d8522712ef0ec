import { Anchor, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import { DEMONSTRATION, useMe } from '../../shared/app/person.js';

/** Warns users who receive no notifications because their address is unknown or was refused. */
export function NotReached() {
  const { t } = useTranslation('alerts');
  const { data } = api.useQuery('get', '/api/subscriptions', {}, { enabled: useMe().issuer !== DEMONSTRATION });
  if (data === undefined || data.items.some(({ channel, isRefused }) => channel !== 'in-app' && !isRefused)) return null;
  return (
    <Text size="sm">
      <Anchor component={Link} href="/alerts/settings" inherit underline="always">
        {t('mail.none')}
      </Anchor>
    </Text>
  );
}
