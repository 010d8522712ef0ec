import { Anchor, Button, Paper, Stack, Text, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useLocation } from 'wouter';
import { api } from '../../shared/api/client.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { asksForEncoding, EncodingSelect } from '../../shared/refusals/encoding-select.js';
import type { Encoding } from '../../shared/refusals/encoding-select.js';
import { Page } from '../../shared/ui/page.js';
import { TitledSection } from '../../shared/ui/titled-section.js';

/** Imports partners from another directory, and exports this one. */
export function Screen() {
  const { t } = useTranslation('directory');
  const [, navigate] = useLocation();
  const [file, setFile] = useState<File | null>(null);
  const [encoding, setEncoding] = useState<Encoding>();
  const read = api.useMutation('post', '/api/partners/imports');
  const send = async (): Promise<void> => {
    if (file === null) return;
    const { importId } = await read.mutateAsync({
      params: { query: { ...(encoding && { encoding }) } },
      // Sends the raw file. The server detects its format from the content.
      body: file as unknown as string,
      bodySerializer: (body) => body,
      headers: { 'content-type': 'application/octet-stream' },
    });
    navigate(`/partner-files/${importId}`);
  };
  return (
    <Page title={t('menu')}>
      <Paper withBorder p="md">
        <CheckedForm aria-label={t('read')} error={read.error} onSubmit={() => void send().catch(() => undefined)}>
          <Stack maw={560}>
            <Text>{t('explained')}</Text>
            <TextInput
              type="file"
              label={t('file')}
              description={t('file-explained')}
              required
              onChange={({ currentTarget }) => {
                setFile(currentTarget.files?.[0] ?? null);
                setEncoding(undefined);
              }}
            />
            {(asksForEncoding(read.error) || encoding !== undefined) && <EncodingSelect value={encoding} onChange={setEncoding} />}
            <Button type="submit" w="fit-content" loading={read.isPending}>
              {t('read')}
            </Button>
          </Stack>
        </CheckedForm>
      </Paper>
      <TitledSection id="export" title={t('export')}>
        <Text mb="xs">{t('export-explained')}</Text>
        <Anchor href="/api/partners/export/package" download>
          {t('export-do')}
        </Anchor>
      </TitledSection>
    </Page>
  );
}
