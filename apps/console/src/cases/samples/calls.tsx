import { Anchor, List, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import { useAllPages } from '../../shared/ui/all-pages.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { TitledSection } from '../../shared/ui/titled-section.js';

/** The page size. A full page may be followed by another page. */
const FULL_PAGE = 100;

/** Lists the outstanding document requests, oldest first. */
export function Calls({ title }: { readonly title: string }) {
  const { t } = useTranslation('samples');
  const format = useFormat();
  const waiting = api.useInfiniteQuery(
    'get',
    '/api/document-calls',
    { params: { query: {} } },
    {
      pageParamName: 'after',
      initialPageParam: null,
      getNextPageParam: ({ items }) => items.at(FULL_PAGE - 1)?.callId,
      select: ({ pages }) => pages.flatMap(({ items }) => items),
    },
  );
  useAllPages(waiting);
  return (
    <TitledSection id="calls" title={title}>
      <Loaded query={waiting}>
        {(items) =>
          items.length === 0 ? (
            <Text c="dimmed">{t('calls.none')}</Text>
          ) : (
            <List>
              {items.map(({ callId, caseRef, dueAt, overdue }) => (
                <List.Item key={callId}>
                  <Anchor component={Link} href={`/returns/${caseRef}`}>
                    {t('case', { reference: caseNumberOf(caseRef) })}
                  </Anchor>{' '}
                  · {t(overdue ? 'overdue' : 'due', { when: format.day(dueAt) })}
                </List.Item>
              ))}
            </List>
          )
        }
      </Loaded>
    </TitledSection>
  );
}
