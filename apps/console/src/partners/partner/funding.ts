import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';

type Terms = Omit<components['schemas']['FundingTermsDto'], 'country'>;

/** Describes the funding terms to a partner: who pays, up to what amount, for how long and when. */
export function useFundingTerms(): (terms: Terms) => string {
  const { t, i18n } = useTranslation('partner');
  const format = useFormat();
  return ({ payer, most, currency, months, paidWithinDays }) =>
    t('request.fundingTerms', {
      payer,
      amount: new Intl.NumberFormat(i18n.language, { style: 'currency', currency }).format(most),
      months: format.span(months, 'month'),
      days: format.span(paidWithinDays, 'day'),
    });
}
