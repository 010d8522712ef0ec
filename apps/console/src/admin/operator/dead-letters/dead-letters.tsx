import { Anchor, Button, NativeSelect, Paper, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useSearchParams } from 'wouter';
import { api, BY_CURSOR } from '../../../shared/api/client.js';
import { useMessageNames } from '../../../shared/messages/message-names.js';
import { useFormat } from '../../../shared/ui/format.js';
import { Loaded } from '../../../shared/ui/loading.js';
import { LongList } from '../../../shared/ui/long-list.js';
import { Page } from '../../../shared/ui/page.js';
import { useServiceName } from '../../../shared/ui/service-name.js';
import { TextForm } from '../../../shared/ui/text-form.js';
import { SERVICES } from '../services.js';
import type { Service } from '../services.js';
import { Cause } from './cause.js';

/** Everything at once, when its cause is gone. */
function ReplayAll({ service }: { readonly service: Service }) {
  const { t } = useTranslation('operator');
  const [isOpen, setOpen] = useState(false);
  const replay = api.useMutation('post', `/api/dead-letters/${service}/replays`);
  if (replay.isSuccess) return <Text role="status">{t('replayed', { count: replay.data.replayed })}</Text>;
  if (!isOpen) {
    return (
      <Button w="fit-content" variant="default" onClick={() => setOpen(true)}>
        {t('replay-all')}
      </Button>
    );
  }
  return (
    <TextForm
      name={`replay all ${service}`}
      label={t('replay.why')}
      action={t('replay-all')}
      pointer="#/why"
      minLength={10}
      send={(why) => replay.mutateAsync({ body: { why } })}
    />
  );
}

function Letters({ service }: { readonly service: Service }) {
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
                    <Text size="sm" c="dimmed">
                      <span lang="en">{type}</span> · {t('dead.attempts', { count: attempts, when: format.time(diedAt) })}
                    </Text>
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

/** Messages that could not be handled: nothing of them is lost, and nothing goes on before somebody has looked. */
export function Screen() {
  const { t } = useTranslation('operator');
  const nameOf = useServiceName();
  // In the address: whoever comes from an alert, or back from one message, finds the list of that service.
  const [asked, ask] = useSearchParams();
  const service = SERVICES.find((name) => name === asked.get('service')) ?? 'intake';
  return (
    <Page title={t('menu.dead-letters')}>
      <Text>{t('dead.explained')}</Text>
      <NativeSelect
        label={t('service')}
        w="fit-content"
        value={service}
        onChange={({ currentTarget }) => ask({ service: currentTarget.value }, { replace: true })}
        data={SERVICES.map((value) => ({ value, label: nameOf(value) }))}
      />
      <Letters key={service} service={service} />
    </Page>
  );
}
