import { useTranslation } from 'react-i18next';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { isUnverified } from './mechanisms.js';
import type { Mechanism } from './mechanisms.js';

/** Marks a value of the mechanism that nobody has checked against a legal text. */
export function Unverified({ mechanism, path }: { readonly mechanism: Mechanism; readonly path: string }) {
  const { t } = useTranslation('referral-mechanism');
  if (!isUnverified(mechanism, path)) return null;
  return (
    <>
      {' '}
      <StatusBadge tone="waiting">{t('unverified')}</StatusBadge>
    </>
  );
}
