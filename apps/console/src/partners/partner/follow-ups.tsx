import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useTranslation } from 'react-i18next';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { LongList } from '../../shared/ui/long-list.js';
import { Page } from '../../shared/ui/page.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { WorkList, WorkRow } from '../../shared/ui/work-list.js';

/** Who is to be asked how they fare, earliest first. */
export function Screen() {
  const { t } = useTranslation(['partner', 'terms', 'app']);
  const format = useFormat();
  const due = api.useInfiniteQuery('get', '/api/follow-ups', {}, BY_CURSOR);
  return (
    <Page title={t('menu.follow-ups')}>
      <Loaded query={due}>
        {({ pages }) => (
          <WorkList headings={[t('request.person'), t('app:list.status'), t('app:list.next')]}>
            <LongList
              label={t('menu.follow-ups')}
              items={pages.flatMap((page) => page.items)}
              keyOf={(followUp) => followUp.followUpId}
              rowHeight={50}
              more={due}
              empty={t('follow-ups.empty')}
            >
              {({ followUpId, caseRef, number, month, dueAt, state }) => (
                <WorkRow
                  href={`/follow-ups/${followUpId}`}
                  title={t('case', { reference: caseNumberOf(caseRef) })}
                  details={number}
                  status={
                    state !== 'planned' && (
                      <StatusBadge tone="danger">{t(state === 'overdue' ? 'overdue' : 'terms:contact.not-reached')}</StatusBadge>
                    )
                  }
                >
                  {t('due', { when: format.day(dueAt) })}
                  {month > 0 && <div className="dimmed">{t('follow-up', { time: format.span(month, 'month') })}</div>}
                </WorkRow>
              )}
            </LongList>
          </WorkList>
        )}
      </Loaded>
    </Page>
  );
}
