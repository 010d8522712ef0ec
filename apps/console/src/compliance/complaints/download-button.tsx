import { Button } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { client } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { download } from '../../shared/ui/download.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';

type Complaint = components['schemas']['ComplaintView'];

async function pageOf(complaintId: string, cursor?: string): Promise<Complaint> {
  const query = { limit: 200, ...(cursor !== undefined && { cursor }) };
  const { data, error } = await client.GET('/api/complaints/{complaintId}', { params: { path: { complaintId }, query } });
  if (data === undefined) throw error as unknown;
  return data;
}

async function saveWhole(complaintId: string): Promise<void> {
  const { entries, nextCursor, ...complaint } = await pageOf(complaintId);
  const all = [...entries];
  for (let cursor = nextCursor; cursor !== null;) {
    const page = await pageOf(complaintId, cursor);
    all.push(...page.entries);
    cursor = page.nextCursor;
  }
  download(`${complaintId}.json`, 'application/json', JSON.stringify({ ...complaint, entries: all }, null, 2));
}

/** Downloads a complaint with all its entries, including those that the screen has not loaded. */
export function DownloadButton({ complaintId }: { readonly complaintId: string }) {
  const { t } = useTranslation('complaints');
  const save = useMutation({ mutationFn: saveWhole });
  return (
    <>
      <Button size="xs" variant="default" loading={save.isPending} onClick={() => save.mutate(complaintId)}>
        {t('download')}
      </Button>
      {save.error !== null && <ProblemNotice error={save.error} />}
    </>
  );
}
