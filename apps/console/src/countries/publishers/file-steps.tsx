import { Text, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { isolated } from '../../shared/ui/format.js';
import { Loaded, Loading } from '../../shared/ui/loading.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { NamesStep } from './names-step.js';
import { Step } from './step.js';
import { TableStep } from './table-step.js';
import type { UploadedTable } from './uploaded-table.js';

/** Steps 1 to 3: the file, its table and its country names. Each appears once the one before is done. */
export function FileSteps({ file }: { readonly file: UploadedTable }) {
  const { t } = useTranslation('publishers');
  const upload = api.useMutation('post', '/api/publishers/uploads');
  const send = async (chosen: File): Promise<void> => {
    const { uploadId } = await upload.mutateAsync({
      body: chosen as unknown as string,
      bodySerializer: (body) => body,
      headers: { 'content-type': 'application/octet-stream', 'idempotency-key': crypto.randomUUID() },
    });
    file.change({ upload: { uploadId, fileName: chosen.name }, layout: {} });
  };
  const fileName = file.draft.upload?.fileName;
  return (
    <>
      <Step number={1} title={t('file')} hint={t('file.hint')}>
        <TextInput
          type="file"
          label={t('file.label')}
          maw={560}
          onChange={({ currentTarget }) => {
            const chosen = currentTarget.files?.[0];
            if (chosen !== undefined) send(chosen).catch(() => undefined); // shown below
          }}
        />
        {upload.isPending && <Loading />}
        {upload.error !== null && <ProblemNotice error={upload.error} />}
        {fileName !== undefined && (
          <Text size="sm" role="status" style={{ overflowWrap: 'anywhere' }}>
            {t('file.read', { name: isolated(fileName) })}
          </Text>
        )}
      </Step>
      {fileName !== undefined && (
        <Loaded query={file.query}>
          {(table) => (
            <>
              <TableStep table={table} onChange={(layout) => file.change({ layout })} />
              {table.layout.valueColumn !== undefined && <NamesStep table={table} file={file} />}
            </>
          )}
        </Loaded>
      )}
    </>
  );
}

/** Which edition the file is and, without a year column, which period it describes. */
export function EditionFields({ file: { draft, change, table } }: { readonly file: UploadedTable }) {
  const { t } = useTranslation('publishers');
  return (
    <>
      <TextInput
        label={t('edition')}
        description={t('edition.hint')}
        required
        maxLength={100}
        value={draft.edition}
        onChange={({ currentTarget }) => change({ edition: currentTarget.value })}
      />
      {table?.layout.yearColumn === undefined && (
        <TextInput
          type="date"
          label={t('period-end')}
          description={t('period-end.hint')}
          required
          value={draft.referenceEnd}
          onChange={({ currentTarget }) => change({ referenceEnd: currentTarget.value })}
        />
      )}
    </>
  );
}
