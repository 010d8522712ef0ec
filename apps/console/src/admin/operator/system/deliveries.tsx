import { List, Table, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../../shared/api/client.js';
import { useFormat } from '../../../shared/ui/format.js';
import { Loaded } from '../../../shared/ui/loading.js';
import { TitledSection } from '../../../shared/ui/titled-section.js';
import { WideTable } from '../../../shared/ui/wide-table.js';

/** Shows alert delivery counts, without addresses or contents. */
export function Deliveries() {
  const { t } = useTranslation(['operator', 'webhooks']);
  const format = useFormat();
  const found = api.useQuery('get', '/api/deliveries');
  return (
    <TitledSection id="deliveries" title={t('deliveries')}>
      <Loaded query={found}>
        {({ channels, failing }) => (
          <>
            {channels.length === 0 ? (
              <Text c="dimmed">{t('deliveries.none')}</Text>
            ) : (
              <WideTable label={t('deliveries')} head={[t('channel'), t('waiting'), t('sent'), t('failed')]}>
                {channels.map(({ channel, waiting, waitingSince, sent, failed }) => (
                  <Table.Tr key={channel}>
                    <Table.Th scope="row">{t(`channel.${channel as 'email'}`)}</Table.Th>
                    <Table.Td>
                      {format.number(waiting)}
                      {waitingSince !== null && ` (${format.time(waitingSince)})`}
                    </Table.Td>
                    <Table.Td>{format.number(sent)}</Table.Td>
                    <Table.Td>{format.number(failed)}</Table.Td>
                  </Table.Tr>
                ))}
              </WideTable>
            )}
            <List size="sm" mt="xs">
              {failing.map(({ receiver, failures, failingSince, lastFailure, lastFailureReason }) => {
                const [channel, webhookId] = receiver.split(':');
                return (
                  <List.Item key={receiver}>
                    {t(`channel.${channel as 'email'}`)}
                    {webhookId !== undefined && ` (${webhookId})`} · {t('failing', { count: failures })}
                    {failingSince !== null && ` · ${format.time(failingSince)}`}
                    {lastFailureReason !== null && (
                      <Text size="sm">{t(`webhooks:failure.${lastFailureReason}`, { code: lastFailure })}</Text>
                    )}
                  </List.Item>
                );
              })}
            </List>
          </>
        )}
      </Loaded>
    </TitledSection>
  );
}
