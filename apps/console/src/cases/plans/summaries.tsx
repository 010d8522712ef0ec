import { Alert, List, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useMoney } from '../../shared/form/money.js';
import { useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { Part } from './layout.js';
import type { BudgetLine, CasePlans, Plan } from './plan.js';

export function Funding({ funding }: Pick<CasePlans, 'funding'>) {
  const { t } = useTranslation('plans');
  const format = useFormat();
  const money = useMoney();
  if (funding === null) return <Text size="sm">{t('funding.none')}</Text>;
  const { ceiling, leftToBudget, currency, fundedUntil } = funding;
  const amounts = { ceiling: money(ceiling, currency), left: money(leftToBudget, currency) };
  return <Text size="sm">{t('funding', { ...amounts, until: fundedUntil === null ? '' : format.day(fundedUntil) })}</Text>;
}

export function Totals({ totals }: Pick<Plan, 'totals'>) {
  const { t } = useTranslation('plans');
  const money = useMoney();
  return totals.map(({ funder, currency, budgeted, spent }) => (
    <Text key={funder + currency} size="sm" fw={600}>
      {t(`funder.${funder}`)}: {t('spent', { spent: money(spent, currency), amount: money(budgeted, currency) })}
    </Text>
  ));
}

export function LineSummary({ line: { service, amount, spent, currency, funder, donor, isApproved } }: { readonly line: BudgetLine }) {
  const { t } = useTranslation(['plans', 'terms']);
  const money = useMoney();
  return (
    <div>
      <Text fw={600}>{t(`terms:${service}`)}</Text>
      <Text size="sm">
        <bdi>{donor ?? t(`funder.${funder}`)}</bdi>: {t('spent', { spent: money(spent, currency), amount: money(amount, currency) })}
      </Text>
      {!isApproved && <StatusBadge tone="waiting">{t('awaits-approval')}</StatusBadge>}{' '}
      {spent > amount && <StatusBadge tone="danger">{t('overspent')}</StatusBadge>}
    </div>
  );
}

export function Index({ firstIndex, latestIndex }: { readonly firstIndex: number | null; readonly latestIndex: number | null }) {
  const { t } = useTranslation('plans');
  const format = useFormat();
  if (firstIndex === null || latestIndex === null) return <Text size="sm">{t('index.none')}</Text>;
  return <Text fw={600}>{t('index', { first: format.number(firstIndex), latest: format.number(latestIndex) })}</Text>;
}

/** Reported harm is shown first and separately, so that a good index cannot hide it. */
export function Outcome({ of: { outcome, isOutcomeUnavailable } }: { readonly of: CasePlans }) {
  const { t } = useTranslation('plans');
  const format = useFormat();
  if (isOutcomeUnavailable) return <Alert color="yellow">{t('outcome.unavailable')}</Alert>;
  if (outcome === null) return null;
  return (
    <Part title={t('outcome')}>
      {outcome.harmReported && (
        <Alert color="red" role="note" title={t('harm')}>
          {t('harm.explained')}
        </Alert>
      )}
      <Index {...outcome} />
      <List size="sm">
        {outcome.visits.map(({ visitedOn, index, harmReported }, at) => (
          <List.Item key={at}>
            {t('visit', { day: format.day(visitedOn), index: index === null ? t('visit.unrated') : format.number(index) })}{' '}
            {harmReported && <StatusBadge tone="danger">{t('harm')}</StatusBadge>}
          </List.Item>
        ))}
      </List>
      <SideNote>{t('index.explained')}</SideNote>
    </Part>
  );
}

export function GoalCounts({ goalCounts }: Pick<Plan, 'goalCounts'>) {
  const { t } = useTranslation('plans');
  const format = useFormat();
  const counts = goalCounts.filter(({ count }) => count > 0).map(({ result, count }) => `${t(`result.${result}`)} ${format.number(count)}`);
  return counts.length > 0 && <Text size="sm">{`${t('goals')}: ${counts.join(' · ')}`}</Text>;
}

export function ReportStatus({ report: { ending, isApproved, recordedOn } }: { readonly report: NonNullable<Plan['report']> }) {
  const { t } = useTranslation('plans');
  const format = useFormat();
  return (
    <div>
      {t(`ending.${ending}`)} · {format.day(recordedOn)}{' '}
      <StatusBadge tone={isApproved ? 'success' : 'waiting'}>{t(isApproved ? 'ended' : 'awaits-approval')}</StatusBadge>
    </div>
  );
}
