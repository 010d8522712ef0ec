import { Button, Group, Text, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { client } from '../../shared/api/client.js';
import { download as save } from '../../shared/ui/download.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { chosenFileOf, storeChosenFile } from './chosen-files.js';
import { ACCEPTED, formatOf, isTable } from './formats.js';
import { refusedFile } from './refused-file.js';
import type { Refusal } from './refused-file.js';
import { useReasonOf } from './reason.js';

async function allRefusals(jobId: string): Promise<Refusal[]> {
  const found: Refusal[] = [];
  for (let cursor: string | null | undefined; cursor !== null;) {
    const query = { limit: 200, ...(cursor === undefined ? {} : { cursor }) };
    const { data, error } = await client.GET('/api/jobs/intake/{jobId}/refusals', { params: { path: { jobId }, query } });
    if (data === undefined) throw error as unknown;
    found.push(...data.items);
    cursor = data.next;
  }
  return found;
}

/**
 * Downloads the refused rows for correction, with the reason in a column. They are read from the original file, because they are not
 * stored.
 */
export function RefusedRows({ jobId }: { readonly jobId: string }) {
  const { t } = useTranslation('imports');
  const reasonOf = useReasonOf();
  const [file, setFile] = useState(() => chosenFileOf(jobId)?.file);
  const [error, setError] = useState<unknown>(null);
  const [isWriting, setWriting] = useState(false);
  const format = file === undefined ? undefined : formatOf(file);
  const download = async (): Promise<void> => {
    if (file === undefined || format === undefined) return;
    setWriting(true);
    setError(null);
    try {
      const refusals = (await allRefusals(jobId)).map((refusal) => ({ ...refusal, detail: reasonOf(refusal) }));
      const text = await refusedFile(jobId, file, format, refusals, t('refused-because'));
      save(isTable(format) ? 'refused.csv' : 'refused.jsonl', 'text/plain;charset=utf-8', text);
    } catch (problem) {
      setError(problem);
      // Clear the chosen file, because it may be the wrong file or may have changed on disk.
      setFile(undefined);
    } finally {
      setWriting(false);
    }
  };
  if (format === undefined)
    return (
      <Group mb="sm">
        <TextInput
          type="file"
          label={t('choose-again')}
          accept={ACCEPTED}
          onChange={({ currentTarget }) => {
            const chosen = currentTarget.files?.[0];
            if (chosen !== undefined) storeChosenFile(jobId, { file: chosen });
            setFile(chosen);
            setError(null);
          }}
        />
        {error !== null && <ProblemNotice error={error} />}
      </Group>
    );
  return (
    <Group mb="sm">
      <Button variant="default" loading={isWriting} onClick={() => void download()}>
        {t('download')}
      </Button>
      <Text size="sm">{t('download-explained')}</Text>
    </Group>
  );
}
