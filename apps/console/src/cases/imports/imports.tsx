import { Anchor, Paper, Stack, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { RegisterLinks } from './register-links.js';
import { Upload } from './upload.js';

/** Starts an import of returns, and lists earlier imports so that they can be continued. */
export function Screen() {
  const { t } = useTranslation('imports');
  const format = useFormat();
  const jobs = api.useQuery('get', '/api/jobs/intake', { params: { query: { limit: 20 } } });
  return (
    <Page title={t('menu')}>
      <RegisterLinks />
      <Upload lastSource={jobs.data?.items[0]?.source} />
      <Title order={2}>{t('earlier')}</Title>
      <Loaded query={jobs}>
        {({ items }) =>
          items.length === 0 ? (
            <Text c="dimmed">{t('none')}</Text>
          ) : (
            <Stack component="ul" gap="xs" p={0} m={0} style={{ listStyle: 'none' }}>
              {items.map(({ jobId, createdAt, source, status, rows }) => (
                <Paper key={jobId} component="li" withBorder p="sm">
                  <Anchor component={Link} href={`/imports/${jobId}`} fw={600}>
                    {format.time(createdAt)} · {source}
                  </Anchor>
                  <Text size="sm">
                    {t('rows', { count: rows.read })} · {t(`status.${status as 'done'}`)}
                  </Text>
                </Paper>
              ))}
            </Stack>
          )
        }
      </Loaded>
    </Page>
  );
}
