import { useTranslation } from 'react-i18next';
import { useMechanisms } from '../../shared/app/mechanisms.js';
import { useFormat } from '../../shared/ui/format.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { WorkRow } from '../../shared/ui/work-list.js';
import { NeedBadges, ReferralStateBadge } from '../referral/badges.js';
import { useNextWork } from '../referral/next-work.js';
import type { ListedReferral } from './search.js';

export function QueueRow({ item }: { readonly item: ListedReferral }) {
  const { t } = useTranslation(['referral', 'referral-mechanism', 'referral-form']);
  const format = useFormat();
  const workOf = useNextWork();
  const { referralId, number, name, state, isChild, urgentNeeds, urgentSince, referredAt, referrerKind, dueFor, dueAt, isOverdue } = item;
  const mechanism = useMechanisms().data?.items.find(({ id }) => id === item.mechanism);
  return (
    <WorkRow
      href={`/referrals/${referralId}`}
      title={
        <>
          <bdi>{number}</bdi> {name !== null && <bdi>{name}</bdi>}
        </>
      }
      details={`${format.day(referredAt)} · ${t(`referral-mechanism:referrer.${referrerKind}`)}`}
      status={
        <>
          <ReferralStateBadge state={state} />
          {item.wasRemoved && <StatusBadge tone="critical">{t('referral-form:removed')}</StatusBadge>}
          <NeedBadges isChild={isChild} urgency={urgentNeeds} />
        </>
      }
    >
      {urgentSince !== null && (
        <div>
          <strong>{t('referral-form:help.waits', { since: format.time(urgentSince) })}</strong>
        </div>
      )}
      {dueFor !== null && workOf(dueFor, mechanism)}
      {dueAt !== null && (
        <div className="dimmed">
          {t('due')}: {format.zoned(dueAt)} {isOverdue && <StatusBadge tone="danger">{t('overdue')}</StatusBadge>}
        </div>
      )}
    </WorkRow>
  );
}
