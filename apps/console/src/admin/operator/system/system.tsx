import { Anchor, Badge, Group, List, Paper, Stack, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../../shared/api/client.js';
import { useMessageNames } from '../../../shared/messages/message-names.js';
import { useFormat } from '../../../shared/ui/format.js';
import { Loaded } from '../../../shared/ui/loading.js';
import { Page } from '../../../shared/ui/page.js';
import { ServiceName } from '../../../shared/ui/service-name.js';
import { SERVICES } from '../services.js';
import type { Service } from '../services.js';
import { Deliveries } from './deliveries.js';
import { Jobs } from './jobs.js';
import { Record } from './record.js';

/** Somebody who looks at this page waits for something to change. */
const ASKED_EVERY_MS = 5_000;
const COLOURS = { ready: 'green', 'not-ready': 'yellow', unreachable: 'red' } as const;

/** Whether each part of the system works, and which of what it needs does not. */
function Health() {
  const { t, i18n } = useTranslation('operator');
  const health = api.useQuery('get', '/api/health', {}, { refetchInterval: ASKED_EVERY_MS });
  return (
    <section aria-labelledby="health">
      <Title order={2} id="health" mb="xs">
        {t('health')}
      </Title>
      <Loaded query={health}>
        {(services) => (
          <Stack component="ul" gap="xs" p={0} m={0} style={{ listStyle: 'none' }}>
            {Object.entries(services).map(([service, { status, checks = {} }]) => (
              <Paper key={service} component="li" withBorder p="sm">
                <Group justify="space-between">
                  <ServiceName service={service} />
                  <Badge variant="dot" tt="none" color={COLOURS[status]}>
                    {t(`health.${status}`)}
                  </Badge>
                </Group>
                {Object.entries(checks)
                  .filter(([, result]) => result !== 'up')
                  .map(([check]) => (
                    <Text key={check} size="sm">
                      {i18n.exists(`check.${check}`, { ns: 'operator' }) ? t(`check.${check as 'database'}`) : check}
                    </Text>
                  ))}
              </Paper>
            ))}
          </Stack>
        )}
      </Loaded>
    </section>
  );
}

/** What waits on its way to a service and out of it. */
function Queues({ service }: { readonly service: Service }) {
  const { t } = useTranslation('operator');
  const format = useFormat();
  const { queueName } = useMessageNames();
  const found = api.useQuery('get', `/api/queues/${service}`, {}, { refetchInterval: ASKED_EVERY_MS });
  return (
    <Paper component="li" withBorder p="sm">
      <ServiceName service={service} />
      <Loaded query={found}>
        {({ queues, unsent, unsentForSeconds, deadLetters }) => (
          <>
            {queues === null ? (
              <Text size="sm">{t('queues.away')}</Text>
            ) : (
              <List size="sm">
                {queues
                  .filter(({ name, waiting }) => waiting > 0 || name.endsWith('.events'))
                  .map(({ name, waiting, consumers }) => (
                    <List.Item key={name}>
                      {queueName(name)}: {t('queues.waiting', { count: format.number(waiting) })}
                      {name.endsWith('.events') && ` · ${t('queues.consumers', { count: consumers })}`}{' '}
                      <Text span size="sm" c="dimmed" lang="en">
                        {name}
                      </Text>
                    </List.Item>
                  ))}
              </List>
            )}
            {unsent > 0 && (
              <Text size="sm">{t('queues.unsent', { count: format.number(unsent), seconds: format.number(unsentForSeconds) })}</Text>
            )}
            {deadLetters > 0 && (
              <Anchor component={Link} href={`/dead-letters?service=${service}`} size="sm">
                {t('queues.dead', { count: format.number(deadLetters) })}
              </Anchor>
            )}
          </>
        )}
      </Loaded>
    </Paper>
  );
}

/** The first look of whoever runs the system: does everything work, does anything pile up, do alerts leave? */
export function Screen() {
  const { t } = useTranslation('operator');
  return (
    <Page title={t('menu.system')}>
      <Health />
      <section aria-labelledby="queues">
        <Title order={2} id="queues" mb="xs">
          {t('queues')}
        </Title>
        <Stack component="ul" gap="xs" p={0} m={0} style={{ listStyle: 'none' }}>
          {SERVICES.map((service) => (
            <Queues key={service} service={service} />
          ))}
        </Stack>
      </section>
      <Jobs />
      <Deliveries />
      <Record />
    </Page>
  );
}
