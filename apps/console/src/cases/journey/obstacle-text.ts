import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { useReasons } from '../../shared/reasons/reasons.js';
import type { DepartureReadiness } from './travel.js';

/** Polling is needed, because a partner's refusal does not change the return and so sends no live update. */
const POLL_INTERVAL_MS = 15_000;

/** Explains to an officer what blocks a departure. For an unaccepted arrival time, it gives the partner's actual reply. */
export function useObstacleText(
  caseRef: string,
  obstacles: DepartureReadiness['obstacles'] = [],
): (code: string, guard?: string) => string {
  const { t } = useTranslation('journey');
  const reasonOf = useReasons();
  const enabled = obstacles.some(({ code }) => code === 'arrival-hour');
  const { data } = api.useQuery(
    'get',
    '/api/support-requests',
    { params: { query: { caseRef } } },
    { enabled, staleTime: 0, refetchInterval: POLL_INTERVAL_MS },
  );
  const reply = data?.arrivalTime;
  return (code, guard) =>
    code !== 'arrival-hour' || reply === undefined || reply === 'accepted'
      ? reasonOf(code, guard)
      : t(`arrival-time.${reply ?? 'not-asked'}`);
}
