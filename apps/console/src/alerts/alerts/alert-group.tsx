import { useTranslation } from 'react-i18next';
import { useParams } from 'wouter';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import { Loaded } from '../../shared/ui/loading.js';
import { LongList } from '../../shared/ui/long-list.js';
import { Page } from '../../shared/ui/page.js';
import { AlertCard } from './alert-card.js';

function SingleAlert({ id }: { readonly id: string }) {
  const alert = api.useQuery('get', '/api/alerts/{id}', { params: { path: { id } } });
  return <Loaded query={alert}>{(loaded) => <AlertCard alerts={[loaded]} />}</Loaded>;
}

/** Lists the members of a grouped alert, which reports one event for many returns. E-mail links also lead here for an ungrouped alert. */
export function Screen() {
  const { t } = useTranslation('alerts');
  const { id = '' } = useParams();
  const members = api.useInfiniteQuery('get', '/api/alerts/{id}/members', { params: { path: { id } } }, BY_CURSOR);
  if (members.data?.pages[0]?.items.length === 0) {
    return (
      <Page title={t('menu')}>
        <SingleAlert id={id} />
      </Page>
    );
  }
  return (
    <Page title={t('together')}>
      <Loaded query={members}>
        {({ pages }) => (
          <LongList
            label={t('together')}
            items={pages.flatMap((page) => page.items)}
            keyOf={(alert) => alert.alertId}
            rowHeight={106}
            more={members}
            empty={t('empty')}
          >
            {(alert) => <AlertCard alerts={[alert]} />}
          </LongList>
        )}
      </Loaded>
    </Page>
  );
}
