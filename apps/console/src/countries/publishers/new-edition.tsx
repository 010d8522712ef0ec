import { Button, Group, SimpleGrid, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link, useLocation, useParams } from 'wouter';
import { api } from '../../shared/api/client.js';
import { isolated } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { EditionFields, FileSteps } from './file-steps.js';
import { Step } from './step.js';
import { useUploadedTable } from './uploaded-table.js';

/** A later edition of an added publisher. The previous choices are prefilled, and the file ends as an ordinary import preview. */
export function Screen() {
  const { t } = useTranslation('publishers');
  const [, go] = useLocation();
  const { publisherId = '' } = useParams();
  const params = { path: { publisherId } };
  const publisher = api.useQuery('get', '/api/publishers/{publisherId}', { params });
  const preview = api.useMutation('post', '/api/publishers/{publisherId}/editions');
  const file = useUploadedTable(publisherId, preview.isPending || preview.isSuccess);
  const send = async (): Promise<void> => {
    const body = file.body();
    if (body === undefined) return;
    const { importId } = await preview.mutateAsync({ params, body });
    file.forget();
    go(`/imports/${importId}`);
  };
  return (
    <Page title={t('edition.add')}>
      <Loaded query={publisher}>
        {({ title, valueColumn }) => (
          <form
            aria-label={t('edition.add')}
            onSubmit={(event) => {
              event.preventDefault();
              send().catch(() => undefined); // shown below
            }}
          >
            <Stack>
              <Text maw={720}>{t('edition.explained', { title: isolated(title), column: isolated(valueColumn) })}</Text>
              <FileSteps file={file} />
              {file.table?.layout.valueColumn !== undefined && (
                <>
                  <Step number={4} title={t('edition')}>
                    <SimpleGrid cols={{ base: 1, sm: 2 }}>
                      <EditionFields file={file} />
                    </SimpleGrid>
                  </Step>
                  {preview.error !== null && <ProblemNotice error={preview.error} isWrite />}
                  <Group>
                    <Button type="submit" loading={preview.isPending}>
                      {t('edition.preview')}
                    </Button>
                    <Button component={Link} href={`/publishers/${publisherId}`} variant="default" onClick={file.forget}>
                      {t('cancel')}
                    </Button>
                  </Group>
                </>
              )}
            </Stack>
          </form>
        )}
      </Loaded>
    </Page>
  );
}
