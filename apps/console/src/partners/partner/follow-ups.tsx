import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useTranslation } from 'react-i18next';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { LongList } from '../../shared/ui/long-list.js';
import { Page } from '../../shared/ui/page.js';
import { useRegionName } from '../../shared/ui/region-names.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { WorkList, WorkRow } from '../../shared/ui/work-list.js';

const joined = (parts: readonly (string | false)[]): string => parts.filter((part) => part !== false).join(' · ');

/** Who is to be asked how they fare, earliest first. */
export function Screen() {
  const { t } = useTranslation(['partner', 'terms', 'app']);
  const format = useFormat();
  const regionName = useRegionName();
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
              rowHeight={68}
              more={due}
              empty={t('follow-ups.empty')}
            >
              {({ followUpId, caseRef, number, month, dueAt, state, country, person, arrivedAt, caseworker }) => (
                <WorkRow
                  href={`/follow-ups/${followUpId}`}
                  title={joined([
                    person?.region == null ? country !== null && format.country(country) : regionName(person.region),
                    person !== null && t(`terms:age.${person.ageBand}`),
                    arrivedAt !== null && t('arrived-on', { when: format.day(arrivedAt) }),
                  ])}
                  details={joined([
                    person !== null && person.dependants > 0 && `${t('request.dependants')}: ${format.number(person.dependants)}`,
                    caseworker !== null && `${t('details.caseworker')}: ${caseworker}`,
                    t('case', { reference: caseNumberOf(caseRef) }),
                    number ?? false,
                  ])}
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
