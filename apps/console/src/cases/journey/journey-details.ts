import { useEffect } from 'react';
import { api } from '../../shared/api/client.js';
import type { Journey } from './legs.js';

/**
 * Fetches a journey with its contacts' names and numbers. The access is logged with its purpose, and the data is cached only while shown.
 * Journeys have no live updates, so it is refetched when the case shows a newer version. `isOutdated` is true until that arrives.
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
