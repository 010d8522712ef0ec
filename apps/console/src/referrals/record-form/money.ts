import { useTranslation } from 'react-i18next';
import { minorUnitsIn } from '../../shared/form/fields.js';

/** Formats an amount of minor units. */
export function useMoney(): (amount: number, currency: string) => string {
  const { language } = useTranslation().i18n;
  return (amount, currency) => new Intl.NumberFormat(language, { style: 'currency', currency }).format(amount / minorUnitsIn(currency));
}
