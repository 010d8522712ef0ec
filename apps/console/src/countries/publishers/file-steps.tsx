import { Text, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { asksForEncoding, EncodingSelect } from '../../shared/refusals/encoding-select.js';
import type { Encoding } from '../../shared/refusals/encoding-select.js';
import { isolated } from '../../shared/ui/format.js';
import { Loaded, Loading } from '../../shared/ui/loading.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { NamesStep } from './names-step.js';
import { Step } from './step.js';
import { TableStep } from './table-step.js';
import type { UploadedTable } from './uploaded-table.js';

/** Steps 1 to 3: the file, its table and its country names. Each step appears once the previous step is complete. */
export function FileSteps({ file }: { readonly file: UploadedTable }) {
  const { t } = useTranslation('publishers');
  const upload = api.useMutation('post', '/api/publishers/uploads');
  const [sent, setSent] = useState<{ readonly chosen: File; readonly encoding: Encoding | undefined }>();
  const send = async (chosen: File, encoding?: Encoding): Promise<void> => {
    setSent({ chosen, encoding });
    const { uploadId } = await upload.mutateAsync({
      params: { query: { ...(encoding && { encoding }) } },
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
            if (chosen !== undefined) send(chosen).catch(() => undefined); // The error is shown below.
          }}
        />
        {upload.isPending && <Loading />}
        {upload.error !== null && <ProblemNotice error={upload.error} />}
        {sent !== undefined && (asksForEncoding(upload.error) || sent.encoding !== undefined) && (
          <EncodingSelect value={sent.encoding} onChange={(encoding) => void send(sent.chosen, encoding).catch(() => undefined)} />
        )}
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

/** Asks for the file's edition and, if it has no year column, the period that it describes. */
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
