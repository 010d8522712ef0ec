import { Code, List, Stack, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useParams } from 'wouter';
import { api } from '../../../shared/api/client.js';
import { NotFound } from '../../../shared/app/not-found.js';
import { useMessageNames } from '../../../shared/messages/message-names.js';
import { useFormat } from '../../../shared/ui/format.js';
import { Loaded } from '../../../shared/ui/loading.js';
import { Page } from '../../../shared/ui/page.js';
import { TextForm } from '../../../shared/ui/text-form.js';
import { isService } from '../services.js';
import type { Service } from '../services.js';
import { Cause } from './cause.js';

function Letter({ service, deadLetterId }: { readonly service: Service; readonly deadLetterId: string }) {
  const { t } = useTranslation('operator');
  const format = useFormat();
  const { messageName, queueName } = useMessageNames();
  const params = { path: { deadLetterId } };
  const found = api.useQuery('get', `/api/dead-letters/${service}/{deadLetterId}`, { params });
  const replay = api.useMutation('post', `/api/dead-letters/${service}/{deadLetterId}/replay`);
  const discard = api.useMutation('post', `/api/dead-letters/${service}/{deadLetterId}/discard`);
  return (
    <Page title={found.data === undefined ? t('menu.dead-letters') : messageName(found.data.type)}>
      <Loaded query={found}>
        {({ type, attempts, queue, diedAt, headers, payload, settledAs, discardable, acts, ...letter }) => (
          <Stack>
            <Cause letter={letter} lines={20} />
            <Text size="sm" c="dimmed">
              <span lang="en">{type}</span> · {queueName(queue)} (<span lang="en">{queue}</span>) ·{' '}
              {t('dead.attempts', { count: attempts, when: format.time(diedAt) })}
            </Text>
            <section aria-labelledby="content">
              <Title order={2} id="content" mb="xs">
                {t('dead.content')}
              </Title>
              <Text size="sm">{t('dead.content-explained')}</Text>
              <Code block tabIndex={0}>
                {JSON.stringify({ headers, payload }, null, 2)}
              </Code>
            </section>
            <List size="sm">
              {acts.map(({ act, actedBy, actedAt, why }) => (
                <List.Item key={`${actedAt} ${act}`}>
                  {format.time(actedAt)} · {t(`act.${act}`)} · {actedBy.split('|').pop()}
                  {why !== null && `: ${why}`}
                </List.Item>
              ))}
            </List>
            {settledAs === null ? (
              <>
                <Title order={2}>{t('replay')}</Title>
                <TextForm
                  name={`replay ${deadLetterId}`}
                  label={t('replay.why')}
                  action={t('replay')}
                  pointer="#/why"
                  minLength={10}
                  send={(why) => replay.mutateAsync({ params, body: { why } })}
                />
                {discardable && (
                  <>
                    <Title order={2}>{t('discard')}</Title>
                    <TextForm
                      name={`discard ${deadLetterId}`}
                      label={t('discard.why')}
                      action={t('discard')}
                      pointer="#/why"
                      send={(why) => discard.mutateAsync({ params, body: { why } })}
                    />
                  </>
                )}
              </>
            ) : (
              <Text fw={600} role="status">
                {t(`act.${settledAs}`)}
              </Text>
            )}
          </Stack>
        )}
      </Loaded>
    </Page>
  );
}

/** One message that could not be handled: why, what it is like, and what becomes of it. */
export function Screen() {
  const { service, deadLetterId = '' } = useParams();
  return isService(service) ? <Letter service={service} deadLetterId={deadLetterId} /> : <NotFound />;
}
