import { List, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../../shared/api/client.js';
import { useFormat } from '../../../shared/ui/format.js';
import { Loaded } from '../../../shared/ui/loading.js';
import { TitledSection } from '../../../shared/ui/titled-section.js';

/** The services that accept file uploads and process them in the background. */
const SERVICES_WITH_JOBS = ['intake', 'country-risk'] as const;

function JobsOf({ service }: { readonly service: (typeof SERVICES_WITH_JOBS)[number] }) {
  const { t, i18n } = useTranslation('operator');
  const format = useFormat();
  const found = api.useQuery('get', `/api/jobs/${service}/overview`);
  const translateOr = (key: string, fallback: string): string => (i18n.exists(key, { ns: 'operator' }) ? t(key as 'job.done') : fallback);
  return (
    <Loaded query={found}>
      {({ items }) => (
        <>
          <Text fw={600}>{t(`jobs.${service}`)}</Text>
          {items.length === 0 ? (
            <Text size="sm" c="dimmed" mb="xs">
              {t('jobs.none')}
            </Text>
          ) : (
            <List size="sm" mb="xs">
              {items.map(({ kind, status, count, since }) => (
                <List.Item key={kind + status}>
                  {translateOr(`job.${status}`, status)}: {format.number(count)} · {t('jobs.since', { when: format.time(since) })}
                </List.Item>
              ))}
            </List>
          )}
        </>
      )}
    </Loaded>
  );
}

/** Shows running jobs and the last week's results, without their owners or contents. */
export function Jobs() {
  const { t } = useTranslation('operator');
  return (
    <TitledSection id="jobs" title={t('jobs')}>
      {SERVICES_WITH_JOBS.map((service) => (
        <JobsOf key={service} service={service} />
      ))}
    </TitledSection>
  );
}
