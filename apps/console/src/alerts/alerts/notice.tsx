import { lazy, Suspense, useEffect, useEffectEvent, useState } from 'react';
import { useLocation } from 'wouter';
import type { Alert } from './alert-card.js';
import { useOpenAlerts } from './open-alerts.js';
import { gravestFirst, isAmong, isNewSince } from './new-alerts.js';

const OWN_PAGE = '/alerts';

/** Comes with its words when there is something to say. */
const PopUp = lazy(async () => ({ default: (await import('./news.js')).PopUp }));
const NewCount = lazy(async () => ({ default: (await import('./news.js')).NewCount }));

/**
 * Announces new alerts on every screen, without taking the focus. The pop-up gives way when the user opens another page or enters a
 * form field. The count in the header stays until the user closes the pop-up or opens the alerts.
 */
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
  if (here === OWN_PAGE && news.length > 0) setClosed([...closed, ...news]);
  const [putAside, setPutAside] = useState<readonly Alert[]>([]);
  const [page, setPage] = useState(here);
  if (page !== here) {
    setPage(here);
    setPutAside(news);
  }
  const gravest = news.find((alert) => !isAmong(putAside, alert));
  const onFocus = useEffectEvent(({ target }: FocusEvent) => {
    if (gravest !== undefined && target instanceof Element && target.matches('input, select, textarea')) setPutAside(news);
  });
  useEffect(() => {
    const listener = (event: FocusEvent): void => onFocus(event);
    addEventListener('focusin', listener);
    return () => removeEventListener('focusin', listener);
  }, []);
  /** Nothing grave is closed unseen. */
  const goesWithIt = (alert: Alert): boolean => alert === gravest || ['info', 'warning'].includes(alert.severity);
  return (
    <>
      <Suspense>{news.length > 0 && <NewCount count={new Set(news.map(({ alertId }) => alertId)).size} page={OWN_PAGE} />}</Suspense>
      <div role="status" className="corner not-on-paper">
        {gravest !== undefined && (
          <Suspense>
            <PopUp alert={gravest} page={OWN_PAGE} close={() => setClosed([...closed, ...news.filter(goesWithIt)])} />
          </Suspense>
        )}
      </div>
    </>
  );
}
