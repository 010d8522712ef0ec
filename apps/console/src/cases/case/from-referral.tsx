import { useTranslation } from 'react-i18next';
import { StatusBadge } from '../../shared/ui/status-badge.js';

/** Marks a fact or a document that a linked referral filled in. */
export function FromReferral() {
  const { t } = useTranslation('case-page');
  return (
    <>
      {' '}
      <StatusBadge tone="info">{t('referral.filled')}</StatusBadge>
    </>
  );
}
