import { Button, Group, NativeSelect, SimpleGrid, Stack, Text } from '@mantine/core';
import { Download } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useSearchParams } from 'wouter';
import { ReportPage } from '../../cases/dashboard/report-page.js';
import { api, client } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import type { Language } from '../../shared/app/language.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Caution } from '../../shared/ui/notes.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { useRemembered } from '../../shared/ui/remembered.js';
import { useDownload } from '../../shared/ui/use-download.js';
import { BarTable } from './bar-table.js';
import { isPeriod, PeriodFields, thisYear } from './period-fields.js';
import type { Period } from './period-fields.js';
import { OUTCOMES, useRowLabel } from './report-labels.js';
import type { ReportOutcome } from './report-labels.js';
import { ReportedCases } from './reported-cases.js';

type Report = components['schemas']['OwnReportView'];

function Tables({ report, outcome }: { readonly report: Report; readonly outcome: ReportOutcome | undefined }) {
  const { t } = useTranslation('statistics');
  const format = useFormat();
  const labelOf = useRowLabel();
  const { from, to, total, medianDays, tables } = report;
  if (total === 0) return <Text>{t('report.none')}</Text>;
  const listOf = (figure: Record<string, string> = {}): string =>
    `/decisions?${new URLSearchParams({ from, to, ...figure, ...(outcome !== undefined && { outcome }) }).toString()}`;
  const notes: Partial<Record<string, string>> = {
    ground: t('report.grounds'),
    ...(medianDays !== null && { time: t('report.median', { days: format.span(medianDays, 'day') }) }),
  };
  return (
    <SimpleGrid cols={{ base: 1, lg: 2 }} spacing="xl" style={{ alignItems: 'start' }}>
      {tables.map(({ name: table, rows }) => {
        const bars = rows.flatMap(({ code: row, count: all, outcomes }) => {
          const count = outcome === undefined ? all : outcomes[outcome];
          // An outcome without cases stays in the list, because "none refused" is an answer too.
          const isShown = count > 0 || (table === 'outcome' && outcome === undefined);
          return isShown ? { label: labelOf(table, row), count, href: listOf({ table, row }) } : [];
        });
        return (
          <Stack key={table} miw={0}>
            <BarTable
              title={t(`by.${table}`)}
              of={t('plans.category')}
              bars={bars}
              note={notes[table]}
              empty={t('report.none')}
              {...(table === 'outcome' && outcome === undefined && { total, totalHref: listOf() })}
            />
          </Stack>
        );
      })}
    </SimpleGrid>
  );
}

function ExportButton({ period }: { readonly period: Period }) {
  const { t, i18n } = useTranslation('officer');
  const params = { query: { ...period, language: i18n.language as Language } };
  const { start, isFetching, error } = useDownload(`internal-report-${period.from}-${period.to}.xlsx`, () =>
    client.GET('/api/statistics/intake/report/export', { params, parseAs: 'blob' }),
  );
  return (
    <Stack gap="xs" align="flex-start">
      <Button variant="default" leftSection={<Download />} loading={isFetching} onClick={start}>
        {t('worklist.export')}
      </Button>
      {error !== undefined && <ProblemNotice error={error} />}
    </Stack>
  );
}

function OwnReport() {
  const { t } = useTranslation('statistics');
  const labelOf = useRowLabel();
  const [year] = useState(() => thisYear(new Date()));
  const [period, setPeriod] = useRemembered('report period', year);
  const [outcome, setOutcome] = useRemembered<ReportOutcome | undefined>('report outcome', undefined);
  const found = api.useQuery('get', '/api/statistics/intake/report', { params: { query: period } }, { enabled: isPeriod(period) });
  return (
    <ReportPage actions={isPeriod(period) && <ExportButton period={period} />}>
      <Caution title={t('internal')}>{t('report.explained')}</Caution>
      <Group align="flex-start">
        <PeriodFields period={period} change={setPeriod} />
        <NativeSelect
          maw="100%"
          label={t('by.outcome')}
          value={outcome ?? ''}
          data={[{ value: '', label: t('report.all') }, ...OUTCOMES.map((value) => ({ value, label: labelOf('outcome', value) }))]}
          onChange={({ currentTarget }) => setOutcome(OUTCOMES.find((each) => each === currentTarget.value))}
        />
      </Group>
      {isPeriod(period) && <Loaded query={found}>{(report) => <Tables report={report} outcome={outcome} />}</Loaded>}
    </ReportPage>
  );
}

/** The authority's exact figures for any period, or the cases behind one figure. */
export function Screen() {
  return useSearchParams()[0].has('from') ? <ReportedCases /> : <OwnReport />;
}
