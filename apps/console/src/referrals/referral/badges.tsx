import type { ReferralState, Urgency } from '@safeguard/vocabulary/referral';
import { useTranslation } from 'react-i18next';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import type { Tone } from '../../shared/ui/status-badge.js';

const TONES: Readonly<Record<ReferralState, Tone>> = {
  referred: 'action',
  'reasonable-grounds': 'info',
  confirmed: 'success',
  contested: 'waiting',
  refused: 'danger',
  closed: 'neutral',
};

export function ReferralStateBadge({ state }: { readonly state: ReferralState }) {
  const { t } = useTranslation('referral');
  return <StatusBadge tone={TONES[state]}>{t(`state.${state}`)}</StatusBadge>;
}

interface Needs {
  readonly isChild: boolean;
  readonly urgency: readonly Urgency[];
}

/** An urgent need is shown until the help is recorded. */
export function NeedBadges({ isChild, urgency }: Needs) {
  const { t } = useTranslation('referral-form');
  return (
    <>
      {isChild && <StatusBadge tone="waiting">{t('age.child')}</StatusBadge>}
      {urgency.map((need) => (
        <StatusBadge key={need} tone="danger">
          {t(`urgency.${need}`)}
        </StatusBadge>
      ))}
    </>
  );
}
