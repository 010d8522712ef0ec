import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { useOfflineQueue, useQueueRetry } from '../../shared/offline/offline-queue.js';
import { missionOf } from '../../shared/offline/queued-report.js';
import { useIsOnline } from '../../shared/api/connection.js';
import { EvictionNotice } from '../../shared/offline/eviction-notice.js';

/** Appears above every monitor screen. Sends the observations queued on the device, and links to their mission until they have arrived. */
export default function UnsentObservations() {
  const { t } = useTranslation();
  const { left, lost } = useOfflineQueue();
  const unsent = [...left.map(({ letter }) => letter), ...lost];
  const isOnline = useIsOnline();
  const isWaiting = left.some(({ refused }) => refused === undefined);
  useQueueRetry();
  return (
    <div role="status" className="not-on-paper">
      {unsent[0] !== undefined && (
        <p>
          <Link href={`/missions/${missionOf(unsent[0])}`} className="status" data-tone="waiting">
            {t('unsent', { count: unsent.length })}
          </Link>{' '}
          {isWaiting && t('unsent.explained')}
        </p>
      )}
      {(isWaiting || !isOnline) && <EvictionNotice />}
    </div>
  );
}
