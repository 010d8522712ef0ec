import { Button, Group, Text, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { client } from '../../shared/api/client.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { fileOf, keepFile } from './chosen-files.js';
import { ACCEPTED, formatOf } from './formats.js';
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

function save(text: string, name: string): void {
  const address = URL.createObjectURL(new Blob([text], { type: 'text/plain;charset=utf-8' }));
  const link = Object.assign(document.createElement('a'), { href: address, download: name });
  link.click();
  URL.revokeObjectURL(address);
}

/** The refused rows to be mended, with the reason in a column. They are written here, from the file itself: nobody else keeps them. */
export function RefusedRows({ jobId }: { readonly jobId: string }) {
  const { t } = useTranslation('imports');
  const reasonOf = useReasonOf();
  const [file, setFile] = useState(() => fileOf(jobId));
  const [error, setError] = useState<unknown>(null);
  const [isWriting, setWriting] = useState(false);
  const format = file === undefined ? undefined : formatOf(file);
  const download = async (): Promise<void> => {
    if (file === undefined || format === undefined) return;
    setWriting(true);
    setError(null);
    try {
      const refusals = (await allRefusals(jobId)).map((refusal) => ({ ...refusal, detail: reasonOf(refusal) }));
      const text = await refusedFile(file, format, refusals, t('refused-because'));
      save(text, format === 'jsonl' || format === 'ndjson' ? 'refused.jsonl' : 'refused.csv');
    } catch (problem) {
      setError(problem);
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
            if (chosen !== undefined) keepFile(jobId, chosen);
            setFile(chosen);
          }}
        />
      </Group>
    );
  return (
    <Group mb="sm">
      <Button variant="default" loading={isWriting} onClick={() => void download()}>
        {t('download')}
      </Button>
      <Text size="sm">{t('download-explained')}</Text>
      {error !== null && <ProblemNotice error={error} />}
    </Group>
  );
}
