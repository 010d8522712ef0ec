import { List, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import { useAccountName } from '../../shared/ui/account-names.js';
import { useAllPages } from '../../shared/ui/all-pages.js';
import { Loaded } from '../../shared/ui/loading.js';
import { ConfirmAction } from '../../shared/form/confirm-action.js';
import { TitledSection } from '../../shared/ui/titled-section.js';

/** Lets a manager remove a person who has left. Otherwise that person receives alerts for five more weeks. */
export function Subscribers() {
  const { t } = useTranslation('alerts');
  const found = api.useInfiniteQuery('get', '/api/subscriptions/subscribers', { params: { query: { limit: 200 } } }, BY_CURSOR);
  useAllPages(found);
  const nameOf = useAccountName();
  const items = found.data?.pages.flatMap((page) => page.items).sort((a, b) => a.userId.localeCompare(b.userId)) ?? [];
  return (
    <Loaded query={found}>
      {() =>
        items.length > 0 && (
          <TitledSection id="subscribers" title={t('subscribers')}>
            <List spacing="xs" style={{ overflowWrap: 'anywhere' }}>
              {items.map(({ account, userId, addresses }) => {
                const who = [nameOf(userId), ...addresses].join(' · ');
                return (
                  <List.Item key={account}>
                    <bdi>{who}</bdi>
                    <Text size="sm">{t('about.account', { what: account })}</Text>
                    <ConfirmAction
                      label={t('subscribers.remove')}
                      about={who}
                      consequence={t('subscribers.consequence')}
                      path="/api/subscriptions/subscribers/removal"
                      fixed={{ account }}
                    />
                  </List.Item>
                );
              })}
            </List>
          </TitledSection>
        )
      }
    </Loaded>
  );
}
