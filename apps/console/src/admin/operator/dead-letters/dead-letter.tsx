import { Code, List, Stack, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useParams } from 'wouter';
import { api } from '../../../shared/api/client.js';
import { reasonsField } from '../../../shared/form/fields.js';
import { ApiForm } from '../../../shared/form/api-form.js';
import { NotFound } from '../../../shared/app/not-found.js';
import { useMessageNames } from '../../../shared/messages/message-names.js';
import { useFormat } from '../../../shared/ui/format.js';
import { Loaded } from '../../../shared/ui/loading.js';
import { SideNote } from '../../../shared/ui/notes.js';
import { Page } from '../../../shared/ui/page.js';
import { TitledSection } from '../../../shared/ui/titled-section.js';
import { isService } from '../services.js';
import type { Service } from '../services.js';
import { Cause } from './cause.js';
import { useAccountName } from '../../../shared/ui/account-names.js';

function DeadLetter({ service, deadLetterId }: { readonly service: Service; readonly deadLetterId: string }) {
  const { t } = useTranslation('operator');
  const accountName = useAccountName();
  const format = useFormat();
  const { messageName, queueName } = useMessageNames();
  const params = { path: { deadLetterId } };
  const found = api.useQuery('get', `/api/dead-letters/${service}/{deadLetterId}`, { params });
  return (
    <Page title={found.data === undefined ? t('menu.dead-letters') : messageName(found.data.type)}>
      <Loaded query={found}>
        {({ type, attempts, queue, diedAt, headers, payload, settledAs, discardable, acts, ...letter }) => (
          <Stack>
            <Cause letter={letter} lines={20} />
            <SideNote>
              <span lang="en">{type}</span> · {queueName(queue)} (<span lang="en">{queue}</span>) ·{' '}
              {t('dead.attempts', { count: attempts, when: format.time(diedAt) })}
            </SideNote>
            <TitledSection id="content" title={t('dead.content')}>
              <Text size="sm">{t('dead.content-explained')}</Text>
              <Code block tabIndex={0}>
                {JSON.stringify({ headers, payload }, null, 2)}
              </Code>
            </TitledSection>
            <List size="sm">
              {acts.map(({ act, actedBy, actedAt, why }) => (
                <List.Item key={`${actedAt} ${act}`}>
                  {format.time(actedAt)} · {t(`act.${act}`)} · {accountName(actedBy)}
                  {why !== null && `: ${why}`}
                </List.Item>
              ))}
            </List>
            {settledAs === null ? (
              <>
                <Title order={2}>{t('replay')}</Title>
                <ApiForm
                  path={`/api/dead-letters/${service}/{deadLetterId}/replay`}
                  params={params.path}
                  fields={reasonsField('why', t('replay.why'))}
                  submit={t('replay')}
                />
                {discardable && (
                  <>
                    <Title order={2}>{t('discard')}</Title>
                    <ApiForm
                      path={`/api/dead-letters/${service}/{deadLetterId}/discard`}
                      params={params.path}
                      fields={reasonsField('why', t('discard.why'))}
                      submit={t('discard')}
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

/** Shows one dead letter with its cause and content, and lets the operator replay or discard it. */
export function Screen() {
  const { service, deadLetterId = '' } = useParams();
  return isService(service) ? <DeadLetter service={service} deadLetterId={deadLetterId} /> : <NotFound />;
}
