import { lazy, Suspense, useState } from 'react';
import { useLocation } from 'wouter';
import type { Alert } from './alert-card.js';
import { useOpenAlerts } from './open-alerts.js';
import { gravestFirst, isAmong, isNewSince } from './new-alerts.js';

const OWN_PAGE = '/alerts';

/** Comes with its words when there is something to say. */
const News = lazy(() => import('./news.js'));

/** Wherever somebody is: what they are told while they look at something else. It waits for them, and takes no focus. */
export default function Notice() {
  const [here] = useLocation();
  // The grave ones by themselves: no number of others pushes one out of the list.
  const lists = [useOpenAlerts('high'), useOpenAlerts('info', { limit: 20 })];
  const open = lists.flatMap(({ data }) => data?.items ?? []);
  /** What was there when the page was opened is no news. Where that could not be read, anything may have come since. */
  const [atFirst, setAtFirst] = useState<readonly Alert[]>();
  if (atFirst === undefined && lists.every(({ isLoading, failureCount }) => !isLoading || failureCount > 0)) setAtFirst(open);
  const [closed, setClosed] = useState<readonly Alert[]>([]);
  const news = gravestFirst(open).filter((alert) => atFirst !== undefined && isNewSince(atFirst, alert) && !isAmong(closed, alert));
  const [gravest] = news;
  const close = (alerts: readonly Alert[]): void => setClosed([...closed, ...alerts]);
  /** Nothing grave is closed unseen. */
  const goesWithIt = (alert: Alert): boolean => alert === gravest || ['info', 'warning'].includes(alert.severity);
  return (
    <div role="status" className="corner not-on-paper">
      {gravest !== undefined && here !== OWN_PAGE && (
        <Suspense>
          <News alert={gravest} page={OWN_PAGE} close={() => close(news.filter(goesWithIt))} closeAll={() => close(news)} />
        </Suspense>
      )}
    </div>
  );
}
