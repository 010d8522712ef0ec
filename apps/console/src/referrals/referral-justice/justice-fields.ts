import { CLAIM_ROUTES, CLAIM_STATES } from '@safeguard/vocabulary/justice';
import { useTranslation } from 'react-i18next';
import { optionsOf } from '../../shared/form/fields.js';
import type { Field, FormValues } from '../../shared/form/fields.js';
import { useCountries } from '../../shared/ui/countries.js';
import { ARRANGEMENTS } from './claims.js';
import { useJusticeActions } from './justice-actions.js';
import { useOffenceFields } from './offences.js';

/** The values of each justice record, for the history. A record about a claim is shown with that claim's route, country and currency. */
export function useJusticeFields() {
  const { t } = useTranslation(['referral-justice', 'referral-mechanism', 'record-form', 'facts']);
  const actions = useJusticeActions(undefined);
  const { status, offenceFields, reviewFields } = useOffenceFields();
  const money = (name: string, label: string): Field => ({
    name,
    kind: 'money',
    label,
    currency: (data: FormValues) => data['currency'] as string,
  });
  const day = (name: string, label: string = t('record-form:date')): Field => ({ name, kind: 'day', label });
  const claim: Field[] = [
    { name: 'route', kind: 'select', label: t('route'), options: optionsOf(CLAIM_ROUTES, (each) => t(`referral-mechanism:route.${each}`)) },
    { name: 'country', kind: 'select', label: t('facts:place.country'), options: useCountries() },
  ];
  const details = [...claim, money('amountClaimed', t('claimed')), day('limitationDate', t('limitation'))];
  const state: Field = {
    name: 'state',
    kind: 'choice',
    label: t('record-form:status'),
    options: optionsOf(CLAIM_STATES, (each) => t(`state.${each}`)),
  };
  return {
    'legal-aid': actions.legalAid.fields,
    'legal-advice': actions.advice.fields,
    proceedings: actions.proceedings.fields,
    'witness-protection': actions.witnessProtection.fields,
    offence: offenceFields,
    'offence-status': [offenceFields[0], status],
    'non-punishment-review': [offenceFields[0], ...reviewFields],
    claim: details,
    'claim-details': details,
    'claim-state': [...claim, state, day('on'), money('amount', t('amount'))],
    'claim-abroad': [...claim, ...ARRANGEMENTS.map((name): Field => ({ name, kind: 'flag', label: t(`abroad.${name}`) }))],
    'claim-payment': [...claim, money('amount', t('amount')), day('paidOn')],
    'claim-check': claim,
  } satisfies Record<string, readonly Field[]>;
}
