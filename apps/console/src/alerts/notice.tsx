import { lazy, Suspense, useState } from 'react';
import { useLocation } from 'wouter';
import { api } from '../api/client.js';

const OWN_PAGE = '/alerts';

/** Comes with its words when there is something to say. */
const News = lazy(() => import('./news.js'));

/** Wherever somebody is: what they are told while they look at something else. It waits for them, and takes no focus. */
export default function Notice() {
  const [here] = useLocation();
  const { data } = api.useQuery('get', '/api/alerts', { params: { query: { state: ['open'], limit: 1 } } });
  const newest = data?.items[0];
  /** What was there when the page was opened is no news. */
  const [seen, setSeen] = useState<string>();
  if (data !== undefined && seen === undefined) setSeen(newest?.alertId ?? '');
  const isNews = newest !== undefined && seen !== undefined && newest.alertId > seen;
  return (
    <div role="status" className="corner not-on-paper">
      {isNews && here !== OWN_PAGE && (
        <Suspense>
          <News alert={newest} page={OWN_PAGE} close={() => setSeen(newest.alertId)} />
        </Suspense>
      )}
    </div>
  );
}
