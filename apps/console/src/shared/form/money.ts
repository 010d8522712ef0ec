import { formatAmount } from '@safeguard/vocabulary/money';
import { useTranslation } from 'react-i18next';

/** Formats an amount of minor units. */
export function useMoney(): (amount: number, currency: string) => string {
  const { language } = useTranslation().i18n;
  return (amount, currency) => formatAmount(amount, currency, language);
}
