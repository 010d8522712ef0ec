import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { comma, isolated, useFormat } from '../../shared/ui/format.js';
import { Caution } from '../../shared/ui/notes.js';
import { OriginalLink } from './original-link.js';
import type { Report } from './report-form.js';

/** Groups ascending page numbers into runs without gaps, each given by its ends. */
function runsOf(pages: readonly number[]): number[][] {
  const lasts = pages.filter((page, index) => pages[index + 1] !== page + 1);
  const firsts = pages.filter((page, index) => pages[index - 1] !== page - 1);
  return firsts.map((first, index) => [...new Set([first, lasts[index] ?? first])]);
}

/** Names the pages of these reports that gave no text, and opens the first of each. */
export function UnreadPages({ reports }: { readonly reports: readonly Report[] }) {
  const { t } = useTranslation('information');
  const format = useFormat();
  const partlyRead = reports.filter(({ unreadPages }) => unreadPages.length > 0);
  if (partlyRead.length === 0) return null;
  const range = (run: readonly number[]): string => isolated(run.map((page) => format.number(page)).join('–'));
  return (
    <Caution>
      <Text size="sm">{t('unread.explained')}</Text>
      {partlyRead.map(({ reportId, title, unreadPages, hasOriginal }) => (
        <Text key={reportId} size="sm" style={{ overflowWrap: 'anywhere' }}>
          <bdi>{title}</bdi> · {t('unread.pages', { pages: runsOf(unreadPages).map(range).join(comma()) })}
          <OriginalLink reportId={reportId} title={title} page={unreadPages[0]} hasOriginal={hasOriginal} />
        </Text>
      ))}
    </Caution>
  );
}
