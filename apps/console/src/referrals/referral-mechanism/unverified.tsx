import { useTranslation } from 'react-i18next';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { isUnverified } from './mechanisms.js';
import type { Mechanism } from './mechanisms.js';

/** Marks a mechanism value that has not been checked against a legal text. */
export function Unverified({ mechanism, path, label }: { readonly mechanism: Mechanism; readonly path: string; readonly label?: string }) {
  const { t } = useTranslation('referral-mechanism');
  if (!isUnverified(mechanism, path)) return null;
  return (
    <>
      {' '}
      <StatusBadge tone="waiting">{label ?? t('unverified')}</StatusBadge>
    </>
  );
}
