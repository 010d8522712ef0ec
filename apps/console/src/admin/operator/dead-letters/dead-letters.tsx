import { Anchor, NativeSelect, Paper, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link, useSearchParams } from 'wouter';
import { api, BY_CURSOR } from '../../../shared/api/client.js';
import { reasonsField } from '../../../shared/form/fields.js';
import { useMessageNames } from '../../../shared/messages/message-names.js';
import { useFormat } from '../../../shared/ui/format.js';
import { Loaded } from '../../../shared/ui/loading.js';
import { LongList } from '../../../shared/ui/long-list.js';
import { SideNote } from '../../../shared/ui/notes.js';
import { Page } from '../../../shared/ui/page.js';
import { useServiceName } from '../../../shared/ui/service-name.js';
import { ActionButton } from '../../../shared/form/action-button.js';
import { SERVICES } from '../services.js';
import type { Service } from '../services.js';
import { Cause } from './cause.js';

/** Replays all of a service's dead letters, for use once their cause is fixed. */
function ReplayAll({ service }: { readonly service: Service }) {
  const { t } = useTranslation('operator');
  return (
    <ActionButton
      label={t('replay-all')}
      path={`/api/dead-letters/${service}/replays`}
      fields={reasonsField('why', t('replay.why'))}
      confirmation={({ replayed }) => t('replayed', { count: replayed })}
    />
  );
}

function DeadLetters({ service }: { readonly service: Service }) {
  const { t } = useTranslation('operator');
  const format = useFormat();
  const { messageName } = useMessageNames();
  const letters = api.useInfiniteQuery('get', `/api/dead-letters/${service}`, { params: { query: {} } }, BY_CURSOR);
  return (
    <Loaded query={letters}>
      {({ pages }) => {
        const items = pages.flatMap((page) => page.items);
        return (
          <>
            {items.length > 0 && <ReplayAll service={service} />}
            <LongList
              label={t('menu.dead-letters')}
              items={items}
              keyOf={({ deadLetterId }) => deadLetterId}
              rowHeight={130}
              more={letters}
              empty={t('dead.none')}
            >
              {({ deadLetterId, type, attempts, diedAt, ...letter }) => (
                <Paper withBorder p="sm" mb="xs">
                  <Stack gap={2}>
                    <Anchor component={Link} href={`/dead-letters/${service}/${deadLetterId}`} fw={600}>
                      {messageName(type)}
                    </Anchor>
                    <Cause letter={letter} lines={2} />
                    <SideNote>
                      <span lang="en">{type}</span> · {t('dead.attempts', { count: attempts, when: format.time(diedAt) })}
                    </SideNote>
                  </Stack>
                </Paper>
              )}
            </LongList>
          </>
        );
      }}
    </Loaded>
  );
}

/** Lists the messages that could not be handled. They are stored and wait until an operator deals with them. */
export function Screen() {
  const { t } = useTranslation('operator');
  const nameOf = useServiceName();
  // The service is kept in the URL, so that a link from an alert or the back button shows the right list.
  const [searchParams, setSearchParams] = useSearchParams();
  const service = SERVICES.find((name) => name === searchParams.get('service')) ?? 'intake';
  return (
    <Page title={t('menu.dead-letters')}>
      <Text>{t('dead.explained')}</Text>
      <NativeSelect
        label={t('service')}
        w="fit-content"
        value={service}
        onChange={({ currentTarget }) => setSearchParams({ service: currentTarget.value }, { replace: true })}
        data={SERVICES.map((value) => ({ value, label: nameOf(value) }))}
      />
      <DeadLetters key={service} service={service} />
    </Page>
  );
}
