import { TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';

export interface Period {
  readonly from: string;
  readonly to: string;
}

export function thisYear(now: Date): Period {
  const year = String(now.getFullYear());
  return { from: `${year}-01-01`, to: `${year}-12-31` };
}

/** Rejects incomplete dates too: while a year is being typed, the field holds years such as 0020. */
export const isPeriod = ({ from, to }: Period): boolean => from >= '2000' && from <= to && to.length === from.length;

export function PeriodFields({ period, change }: { readonly period: Period; readonly change: (period: Period) => void }) {
  const { t } = useTranslation('statistics');
  return (
    <>
      <TextInput
        type="date"
        label={t('plans.from')}
        value={period.from}
        onChange={({ currentTarget }) => change({ ...period, from: currentTarget.value })}
      />
      <TextInput
        type="date"
        label={t('plans.to')}
        value={period.to}
        error={!isPeriod(period) && t('plans.bad-period')}
        onChange={({ currentTarget }) => change({ ...period, to: currentTarget.value })}
      />
    </>
  );
}
