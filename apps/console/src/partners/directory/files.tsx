import { Anchor, Button, Paper, Stack, Text, TextInput, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useLocation } from 'wouter';
import { api } from '../../shared/api/client.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';

/** Partners that another directory knows, and ours for others. */
export function Screen() {
  const { t } = useTranslation('directory');
  const [, go] = useLocation();
  const [file, setFile] = useState<File | null>(null);
  const read = api.useMutation('post', '/api/partners/imports');
  const send = async (): Promise<void> => {
    if (file === null) return;
    const { importId } = await read.mutateAsync({
      // The file itself: what it is, its content says.
      body: file as unknown as string,
      bodySerializer: (body) => body,
      headers: { 'content-type': 'application/octet-stream' },
    });
    go(`/partner-files/${importId}`);
  };
  return (
    <Page title={t('menu')}>
      <Paper withBorder p="md">
        <form
          aria-label={t('read')}
          onSubmit={(event) => {
            event.preventDefault();
            send().catch(() => undefined); // shown below
          }}
        >
          <Stack maw={560}>
            <Text>{t('explained')}</Text>
            <TextInput
              type="file"
              label={t('file')}
              description={t('file-explained')}
              required
              onChange={({ currentTarget }) => setFile(currentTarget.files?.[0] ?? null)}
            />
            {read.error !== null && <ProblemNotice error={read.error} isWrite />}
            <Button type="submit" w="fit-content" loading={read.isPending}>
              {t('read')}
            </Button>
          </Stack>
        </form>
      </Paper>
      <section aria-labelledby="export">
        <Title order={2} id="export" mb="xs">
          {t('export')}
        </Title>
        <Text mb="xs">{t('export-explained')}</Text>
        <Anchor href="/api/partners/export/package" download>
          {t('export-do')}
        </Anchor>
      </section>
    </Page>
  );
}
