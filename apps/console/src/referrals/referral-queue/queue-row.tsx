import { Link } from 'wouter';
import { useTranslation } from 'react-i18next';
import { useMechanisms } from '../../shared/app/mechanisms.js';
import { useFormat } from '../../shared/ui/format.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { NeedBadges, ReferralStateBadge } from '../referral/badges.js';
import { useNextWork } from '../referral/next-work.js';
import type { ListedReferral } from './search.js';
import './queue.css';

export function QueueRow({ item }: { readonly item: ListedReferral }) {
  const { t } = useTranslation(['referral', 'referral-mechanism']);
  const format = useFormat();
  const workOf = useNextWork();
  const { referralId, number, name, state, isChild, urgency, referredAt, referrerKind, dueFor, dueAt, isOverdue } = item;
  const mechanism = useMechanisms().data?.items.find(({ id }) => id === item.mechanism);
  return (
    <div className="queue-row">
      <div>
        <Link href={`/referrals/${referralId}`}>
          <bdi>{number}</bdi>
        </Link>{' '}
        {name !== null && <bdi>{name}</bdi>}
        <div className="dimmed">
          {format.day(referredAt)} · {t(`referral-mechanism:referrer.${referrerKind}`)}
        </div>
      </div>
      <div className="badges">
        <ReferralStateBadge state={state} />
        <NeedBadges state={state} isChild={isChild} urgency={urgency} />
      </div>
      <div>
        {dueFor !== null && workOf(dueFor, mechanism)}
        {dueAt !== null && (
          <div className="dimmed">
            {t('due')}: {format.time(dueAt)} {isOverdue && <StatusBadge tone="critical">{t('overdue')}</StatusBadge>}
          </div>
        )}
      </div>
    </div>
  );
}
