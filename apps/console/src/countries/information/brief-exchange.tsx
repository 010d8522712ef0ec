import { Alert, Button, List, Stack, Text } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { client } from '../../shared/api/client.js';
import { problemOf } from '../../shared/api/problem.js';
import type { components } from '../../shared/api/schema.js';
import { Disclosure } from '../../shared/ui/disclosure.js';
import { useFormat } from '../../shared/ui/format.js';
import { Confirmation } from '../../shared/ui/notes.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { useDownload } from '../../shared/ui/use-download.js';
import { FilePicker } from './file-picker.js';

const SHOWN_ERRORS = 10;

async function importFile(code: string, file: File): Promise<components['schemas']['BriefImportView']> {
  const body = JSON.parse(await file.text()) as components['schemas']['BriefFileDto'];
  const { data, error } = await client.POST('/api/countries/{code}/brief/imports', { params: { path: { code } }, body });
  if (data === undefined) throw error as unknown;
  return data;
}

/** Says why a file was refused. The server's text is shown, because the messages for form fields do not fit a file. */
function RefusedFile({ error }: { readonly error: unknown }) {
  const { t } = useTranslation('information');
  const format = useFormat();
  const errors = problemOf(error)?.errors ?? [];
  const isOtherFile = error instanceof SyntaxError || errors.some(({ pointer }) => pointer === '#/format');
  if (!isOtherFile && errors.length === 0) return <ProblemNotice error={error} isWrite />;
  return (
    <Alert color="red" role="alert" title={t('import.refused')}>
      {isOtherFile ? (
        t('import.other-file')
      ) : (
        <List size="sm">
          {errors.slice(0, SHOWN_ERRORS).map(({ pointer, rule, detail }) => {
            const [, index, field = pointer.slice(2)] = /^#\/entries\/(\d+)\/(.+)$/.exec(pointer) ?? [];
            return (
              <List.Item key={`${pointer} ${rule}`}>
                {index !== undefined && `${t('import.entry', { number: format.number(Number(index) + 1) })}: `}
                {rule === 'other-country' ? t('import.other-country') : <bdi lang="en">{`${field} ${detail}`}</bdi>}
              </List.Item>
            );
          })}
        </List>
      )}
    </Alert>
  );
}

interface Props {
  readonly country: string;
  readonly entries: readonly components['schemas']['BriefEntryView'][];
}

/** Exports the checked brief for another office, and imports another office's. */
export function BriefExchange({ country, entries }: Props) {
  const { t } = useTranslation('information');
  const format = useFormat();
  const exported = useDownload(`brief-${country}.json`, () =>
    client.GET('/api/countries/{code}/brief/export', { params: { path: { code: country } }, parseAs: 'blob' }),
  );
  const exportable = entries.filter(
    ({ needsCheck, outsideSource }) => !needsCheck && (outsideSource === null || outsideSource.address != null),
  );
  const imported = useMutation({ mutationFn: (file: File) => importFile(country, file) });
  return (
    <Disclosure title={t('exchange')}>
      <Stack gap="xs">
        <Text size="sm">{t('export.explained')}</Text>
        <Text size="sm" fw={600}>
          {t('export.count', { exported: format.number(exportable.length), all: format.number(entries.length) })}
        </Text>
        <Button variant="default" w="fit-content" disabled={exportable.length === 0} loading={exported.isFetching} onClick={exported.start}>
          {t('export')}
        </Button>
        {exported.error !== undefined && <ProblemNotice error={exported.error} />}
        <FilePicker
          accept=".json"
          label={t('import')}
          description={t('import.explained')}
          isBusy={imported.isPending}
          onFile={imported.mutate}
        />
        {imported.error !== null && <RefusedFile error={imported.error} />}
        {imported.data !== undefined && (
          <Confirmation>
            {t('import.done', { added: format.number(imported.data.added), known: format.number(imported.data.known) })}
          </Confirmation>
        )}
      </Stack>
    </Disclosure>
  );
}
