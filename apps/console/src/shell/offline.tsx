import { Alert, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useIsOnline } from '../shared/api/connection.js';

/** Says that there is no network, and that nothing typed is lost by it; and wherever the page is scrolled to, that news does not arrive. */
export function Offline({ isLive = true }: { readonly isLive?: boolean }) {
  const { t } = useTranslation();
  const isOnline = useIsOnline();
  return (
    <>
      <div role="status" className="not-live not-on-paper">
        {!isLive && (
          <Alert color="yellow" py={4}>
            {t('not-live')}
          </Alert>
        )}
      </div>
      <div role="status">
        {!isOnline && (
          <Alert color="yellow" mb="md" title={t('offline.title')}>
            <Text size="sm">{t('offline.explained')}</Text>
          </Alert>
        )}
      </div>
    </>
  );
}
