import { Group, Paper, SimpleGrid, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../../shared/api/client.js';
import { Loaded } from '../../../shared/ui/loading.js';
import { Page } from '../../../shared/ui/page.js';
import { ServiceName } from '../../../shared/ui/service-name.js';
import { StatusBadge } from '../../../shared/ui/status-badge.js';
import { TitledSection } from '../../../shared/ui/titled-section.js';
import { Deliveries } from './deliveries.js';
import { Jobs } from './jobs.js';
import { POLL_INTERVAL_MS, Queues } from './queues.js';
import { AuditLogStatus } from './audit-log-status.js';
import { SetUp } from './set-up.js';

const TONES = { ready: 'success', 'not-ready': 'waiting', unreachable: 'danger' } as const;

/** Shows whether each service is ready, and which of its dependencies are down. */
function Health() {
  const { t, i18n } = useTranslation('operator');
  const health = api.useQuery('get', '/api/health', {}, { refetchInterval: POLL_INTERVAL_MS });
  return (
    <TitledSection id="health" title={t('health')}>
      <Loaded query={health}>
        {(services) => (
          <SimpleGrid component="ul" cols={{ base: 1, md: 2 }} spacing="xs" p={0} m={0} style={{ listStyle: 'none' }}>
            {Object.entries(services).map(([service, { status, checks = {} }]) => (
              <Paper key={service} component="li" withBorder p="sm">
                <Group justify="space-between">
                  <ServiceName service={service} />
                  <StatusBadge tone={TONES[status]}>{t(`health.${status}`)}</StatusBadge>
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
          </SimpleGrid>
        )}
      </Loaded>
    </TitledSection>
  );
}

/** The operator's start screen: service health, queue backlogs and alert deliveries. */
export function Screen() {
  const { t } = useTranslation('operator');
  return (
    <Page title={t('menu.system')}>
      <SetUp />
      <Health />
      <Queues />
      <Jobs />
      <Deliveries />
      <AuditLogStatus />
    </Page>
  );
}
