import { Button, Table, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { WideTable } from '../../shared/ui/wide-table.js';

const STATES = ['pending', 'sent', 'failed', 'cancelled'] as const;

/** Lists a webhook's deliveries and their results. Failed deliveries are retried automatically. */
export function Deliveries({ webhookId }: { readonly webhookId: string }) {
  const { t } = useTranslation('webhooks');
  const format = useFormat();
  const [isOpen, setOpen] = useState(false);
  const found = api.useInfiniteQuery(
    'get',
    '/api/webhooks/{id}/deliveries',
    { params: { path: { id: webhookId }, query: {} } },
    {
      ...BY_CURSOR,
      enabled: isOpen,
    },
  );
  if (!isOpen)
    return (
      <Button size="xs" variant="default" w="fit-content" onClick={() => setOpen(true)}>
        {t('log')}
      </Button>
    );
  return (
    <Loaded query={found}>
      {({ pages }) => {
        const all = pages.flatMap(({ items }) => items);
        return all.length === 0 ? (
          <Text size="sm">{t('log.none')}</Text>
        ) : (
          <div>
            <WideTable label={t('log')} head={[t('log.when'), t('log.state'), t('log.attempts'), t('log.next'), t('log.failure')]}>
              {all.map(({ deliveryId, createdAt, state, attempts, nextAttemptAt, lastFailure, lastFailureReason }) => (
                <Table.Tr key={deliveryId}>
                  <Table.Th scope="row">{format.time(createdAt)}</Table.Th>
                  <Table.Td>{t(`state.${STATES.find((known) => known === state) ?? 'pending'}`)}</Table.Td>
                  <Table.Td>{format.number(attempts)}</Table.Td>
                  <Table.Td>{nextAttemptAt === null ? '' : format.time(nextAttemptAt)}</Table.Td>
                  <Table.Td>{lastFailureReason !== null && t(`failure.${lastFailureReason}`, { code: lastFailure })}</Table.Td>
                </Table.Tr>
              ))}
            </WideTable>
            {found.hasNextPage && (
              <Button size="xs" variant="default" loading={found.isFetchingNextPage} onClick={() => void found.fetchNextPage()}>
                {t('log.more')}
              </Button>
            )}
          </div>
        );
      }}
    </Loaded>
  );
}
