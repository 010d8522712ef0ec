import { Group, NativeSelect, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { ReportPage } from '../../cases/dashboard/report-page.js';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { Loaded } from '../../shared/ui/loading.js';
import { isPeriod, PeriodFields, thisYear } from './period-fields.js';
import { usePlanCharts } from './plan-charts.js';
import { PlanReport } from './plan-report.js';

type Figures = components['schemas']['OwnFiguresView'];

function Report({ of, funder }: { readonly of: Figures; readonly funder: string }) {
  const { t } = useTranslation('statistics');
  const chart = usePlanCharts();
  if (of.plans === 0) return <Text>{t('plans.none')}</Text>;
  const sizes = (['people', 'plans', 'started'] as const).map((what) => ({ label: t(`plans.${what}`), count: of[what] }));
  const charts = [
    { name: 'people', title: t('plans.supported'), bars: sizes },
    chart.counts('endings', of.endings),
    ...chart.outcome(of.outcome),
    chart.counts('goals', of.goals),
    ...chart.spending(of.spending, t('plans.no-payments')),
  ];
  return <PlanReport charts={charts} period={`${of.from}/${of.to}`} funder={funder} file={`${of.from}-${of.to}`} />;
}

/** A coordinator's exact figures on the organisation's own plans. */
export function Screen() {
  const { t } = useTranslation('statistics');
  const { funderName } = usePlanCharts();
  const [period, setPeriod] = useState(() => thisYear(new Date()));
  const [chosen, setChosen] = useState({ value: '', label: '' });
  const query = { ...period, ...(chosen.value === '' ? {} : { funder: chosen.value }) };
  const found = api.useQuery('get', '/api/statistics/intake/reintegration/own', { params: { query } }, { enabled: isPeriod(period) });
  const all = { value: '', label: t('plans.all-funders') };
  const listed = [all, ...(found.data?.funders ?? []).map((funder) => ({ value: funder.id, label: funderName(funder) }))];
  const choices = listed.some(({ value }) => value === chosen.value) ? listed : [...listed, chosen];
  return (
    <ReportPage>
      <Text>{t('plans.own-explained')}</Text>
      <Group align="flex-start">
        <PeriodFields period={period} change={setPeriod} />
        <NativeSelect
          maw="100%"
          label={t('plans.funder')}
          value={chosen.value}
          data={choices}
          onChange={({ currentTarget }) => setChosen(choices.find(({ value }) => value === currentTarget.value) ?? all)}
        />
      </Group>
      {isPeriod(period) && (
        <Loaded query={found}>{(figures) => <Report of={figures} funder={chosen.value === '' ? all.label : chosen.label} />}</Loaded>
      )}
    </ReportPage>
  );
}
