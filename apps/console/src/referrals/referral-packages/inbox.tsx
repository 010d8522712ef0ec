import { Button, Code, Stack, Text, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { RAW_BODY } from '../../shared/api/send-file.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Confirmation } from '../../shared/ui/notes.js';
import { Page } from '../../shared/ui/page.js';
import { Card } from '../../shared/ui/card.js';
import { ReceivedPackage } from './received-package.js';

type FocalPoint = components['schemas']['FocalPointView'];

/** Builds the entry for the other installation's `recipients.yaml`. */
const registryEntryOf = ({ mechanism, title, country, signingKey, encryptionKey }: FocalPoint): string =>
  Object.entries({
    id: mechanism,
    name: title,
    country,
    authority: true,
    url: `${location.origin}/api/referral-deliveries`,
    signingKey,
    encryptionKey,
  })
    .map(([field, value], index) => `${index === 0 ? '-' : ' '} ${field}: ${JSON.stringify(value)}`)
    .join('\n');

function ImportFile() {
  const { t } = useTranslation('referral-packages');
  const [file, setFile] = useState<File | null>(null);
  const read = api.useMutation('post', '/api/referral-packages');
  return (
    <Card title={t('import')}>
      <CheckedForm
        aria-label={t('import')}
        error={read.error}
        onSubmit={() =>
          read.mutate({ ...RAW_BODY, body: file as unknown as string, headers: { 'content-type': 'application/octet-stream' } })
        }
      >
        <Stack maw={560} gap="xs">
          <TextInput
            type="file"
            label={t('import.file')}
            required
            onChange={({ currentTarget }) => setFile(currentTarget.files?.[0] ?? null)}
          />
          {read.isSuccess && (
            <Confirmation>
              {read.data.isNew ? t('imported', { message: t(`message.${read.data.message}`) }) : t('imported.before')}
            </Confirmation>
          )}
          <Button type="submit" size="xs" w="fit-content" loading={read.isPending}>
            {t('import')}
          </Button>
        </Stack>
      </CheckedForm>
    </Card>
  );
}

export function Screen() {
  const { t } = useTranslation('referral-packages');
  const found = api.useInfiniteQuery('get', '/api/referral-packages', {}, BY_CURSOR);
  return (
    <Page title={t('menu')}>
      <Loaded query={found}>
        {({ pages }) => (
          <>
            {pages[0]?.items.length === 0 && <Text>{t('none')}</Text>}
            <div className="cards">
              {pages.flatMap(({ items }) => items.map((received) => <ReceivedPackage key={received.inboxId} received={received} />))}
            </div>
            {found.hasNextPage && (
              <Button variant="default" w="fit-content" loading={found.isFetchingNextPage} onClick={() => void found.fetchNextPage()}>
                {t('older')}
              </Button>
            )}
            <div className="cards">
              <ImportFile />
              {pages[0]?.focalPoints.map((focalPoint) => (
                <Card key={focalPoint.mechanism} title={t('keys', { name: focalPoint.title })}>
                  <Text size="sm" mb="xs">
                    {t('keys.hint')}
                  </Text>
                  <Code block dir="ltr" style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
                    {registryEntryOf(focalPoint)}
                  </Code>
                </Card>
              ))}
            </div>
          </>
        )}
      </Loaded>
    </Page>
  );
}
