import { Anchor, Button, NativeSelect, Paper, Stack, Text, TextInput, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useLocation } from 'wouter';
import { api } from '../../shared/api/client.js';
import { previewReturns } from '../../shared/api/send-file.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { keepFile } from './chosen-files.js';
import { ACCEPTED, contentTypeOf, ENCODINGS, formatOf } from './formats.js';
import type { Encoding } from './formats.js';

function Upload() {
  const { t } = useTranslation('imports');
  const [, go] = useLocation();
  const [file, setFile] = useState<File | null>(null);
  const [encoding, setEncoding] = useState<Encoding>('utf-8');
  const [source, setSource] = useState('file');
  const [error, setError] = useState<unknown>(null);
  const [isReading, setReading] = useState(false);
  const format = file === null ? undefined : formatOf(file);
  const read = async (): Promise<void> => {
    if (file === null || format === undefined) return;
    setReading(true);
    setError(null);
    try {
      const { jobId } = await previewReturns(file, contentTypeOf(format, encoding), source);
      keepFile(jobId, file);
      go(`/imports/${jobId}`);
    } catch (problem) {
      setError(problem);
      setReading(false);
    }
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        void read();
      }}
    >
      <Stack maw={560}>
        <Text>{t('explained')}</Text>
        <TextInput
          type="file"
          label={t('file')}
          description={t('file-explained')}
          required
          accept={ACCEPTED}
          error={file !== null && format === undefined ? t('wrong-kind') : undefined}
          onChange={({ currentTarget }) => setFile(currentTarget.files?.[0] ?? null)}
        />
        {format !== undefined && format !== 'xlsx' && (
          <NativeSelect
            label={t('encoding')}
            description={t('encoding-explained')}
            value={encoding}
            data={ENCODINGS.map((value) => ({ value, label: t(`encoding.${value}`) }))}
            onChange={({ currentTarget }) => setEncoding(currentTarget.value as Encoding)}
          />
        )}
        <TextInput
          label={t('source')}
          description={t('source-explained')}
          required
          pattern="[a-z0-9][a-z0-9._\-]{0,40}"
          value={source}
          onChange={({ currentTarget }) => setSource(currentTarget.value)}
        />
        {error !== null && <ProblemNotice error={error} isWrite />}
        <Button type="submit" w="fit-content" loading={isReading}>
          {t('read')}
        </Button>
      </Stack>
    </form>
  );
}

/** A file of returns begins here; those read before can be gone on with. */
export function Screen() {
  const { t } = useTranslation('imports');
  const format = useFormat();
  const jobs = api.useQuery('get', '/api/jobs/intake', { params: { query: { limit: 20 } } });
  return (
    <Page title={t('menu')}>
      <Upload />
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
