import { useEffect } from 'react';
import { api } from '../../shared/api/client.js';
import type { Journey } from './legs.js';

/**
 * A journey with names and numbers of those who wait: opened for a purpose, which is on record, and not kept longer than they are shown.
 * No news names a journey: it is read again when its case has a newer version of it, and `isOutdated` until that has come.
 */
export function useJourneyDetails(journey: Journey | undefined, isOpen = true) {
  const params = { path: { journeyId: journey?.journeyId ?? '' }, query: { purpose: 'arrival-and-follow-up' } } as const;
  const enabled = isOpen && journey !== undefined;
  const opened = api.useQuery('get', '/api/journeys/{journeyId}', { params }, { enabled, gcTime: 0 });
  const { data, refetch } = opened;
  const isOutdated = enabled && data !== undefined && data.version < journey.version;
  useEffect(() => {
    if (isOutdated) void refetch();
  }, [isOutdated, journey?.version, refetch]);
  return { opened, isOutdated };
}
