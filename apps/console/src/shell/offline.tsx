import { Alert, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useIsOnline } from '../shared/api/connection.js';

/**
 * Shows a notice when the browser is offline, saying that no input is lost. A second notice, visible at any scroll position, appears when
 * live updates stop.
 */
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
