import { NativeSelect, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { ReportPage } from '../../cases/dashboard/report-page.js';
import { useTitles } from '../../shared/ui/titles.js';
import { BarTable } from './bar-table.js';
import { Destinations } from './destinations.js';
import { FirstFigures } from './first-figures.js';

type Quarter = components['schemas']['QuarterView'];

const OUTCOMES = ['approved', 'departed', 'refused', 'withdrawn', 'departed-outside'] as const;
const TIMES = ['week', 'month', 'quarter', 'longer'] as const;

function Figures({ of }: { readonly of: Quarter }) {
  const { t } = useTranslation(['statistics', 'terms']);
  const format = useFormat();
  const titleOf = useTitles();
  const { quarter, registered, reviewed, outcomes, safeguards, decided, answered } = of;
  const countOf = ({ parts }: Quarter['outcomes'], code: string): number | null => parts.find((part) => part.code === code)?.count ?? null;
  const said = (count: number | null): string => (count === null ? t('hidden') : format.number(count));
  return (
    <>
      <Text>{t('registered', { registered: said(registered), reviewed: said(reviewed) })}</Text>
      <BarTable
        title={t('outcomes')}
        of={t('outcome')}
        file={`outcomes-${quarter}`}
        bars={OUTCOMES.map((code) => ({ label: t(`terms:state.${code}`), count: countOf(outcomes, code) }))}
      />
      <BarTable
        title={t('safeguards')}
        of={t('safeguard')}
        file={`safeguards-${quarter}`}
        bars={safeguards.map(({ code, count }) => ({ label: titleOf(code), count }))}
      />
      <BarTable
        title={t('decided')}
        of={t('time')}
        file={`decisions-${quarter}`}
        bars={TIMES.map((code) => ({ label: t(`time.${code}`), count: countOf(decided, code) }))}
      />
      <BarTable
        title={t('answered')}
        of={t('time')}
        file={`objections-${quarter}`}
        bars={TIMES.map((code) => ({ label: t(`time.${code}`), count: countOf(answered, code) }))}
      />
      <Destinations quarter={quarter} />
    </>
  );
}

/** What became of returns, by quarter. Whatever could point to somebody was taken out before it was kept. */
export function Screen() {
  const { t } = useTranslation('statistics');
  const format = useFormat();
  const [chosen, setChosen] = useState<string>();
  const quarters = api.useQuery('get', '/api/statistics/intake');
  return (
    <ReportPage>
      <Text>{t('explained')}</Text>
      <Loaded query={quarters}>
        {({ items }) => {
          const shown = items.find(({ quarter }) => quarter === chosen) ?? items[0];
          if (shown === undefined) return <FirstFigures covers={t('no-quarter')} />;
          return (
            <>
              <NativeSelect
                w="fit-content"
                label={t('quarter')}
                value={shown.quarter}
                data={items.map(({ quarter }) => ({ value: quarter, label: format.quarter(quarter) }))}
                onChange={({ currentTarget }) => setChosen(currentTarget.value)}
              />
              <Figures key={shown.quarter} of={shown} />
            </>
          );
        }}
      </Loaded>
    </ReportPage>
  );
}
