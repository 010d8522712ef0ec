import { Button, Group } from '@mantine/core';
import { Download } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { client } from '../../shared/api/client.js';
import type { Language } from '../../shared/app/language.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { useDownload } from '../../shared/ui/use-download.js';

/**
 * Links both directions of the exchange with the authority's register: its pending changes, and this system's case states as a workbook.
 */
export function RegisterLinks() {
  const { t, i18n } = useTranslation('imports');
  const params = { query: { language: i18n.language as Language } };
  const { start, isFetching, error } = useDownload('changes.xlsx', () =>
    client.GET('/api/returns/changes/workbook', { params, parseAs: 'blob' }),
  );
  return (
    <>
      <Group>
        <Button component={Link} href="/imports/changes" variant="default">
          {t('changes')}
        </Button>
        <Button variant="default" leftSection={<Download />} loading={isFetching} onClick={start}>
          {t('feed')}
        </Button>
      </Group>
      {error !== undefined && <ProblemNotice error={error} />}
    </>
  );
}
