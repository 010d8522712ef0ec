import {
  ADVICE_TOPICS,
  LEGAL_AID_STATUSES,
  PROCEEDINGS_BODIES,
  PROCEEDINGS_STAGES,
  REMEDY_FINDINGS,
  WITNESS_PROTECTION_STATUSES,
} from '@safeguard/vocabulary/justice';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { optionsOf, today } from '../../shared/form/fields.js';
import type { FormValues } from '../../shared/form/fields.js';
import { useCountries } from '../../shared/ui/countries.js';
import { useLanguages } from '../../shared/ui/languages.js';
import type { Action } from '../record-form/actions.js';
import { useCommonFields } from '../referral/record-fields.js';

const coversRemedies = ({ topics }: FormValues): boolean => Array.isArray(topics) && topics.includes('remedies');

export function useJusticeActions(language: string | null | undefined) {
  const { t } = useTranslation(['referral-justice', 'record-form', 'referral-form', 'referral', 'facts']);
  const { answerOf, whoOf } = useFacts();
  const { yesOrNo } = useCommonFields();
  const status = t('record-form:status');
  return {
    legalAid: {
      route: 'legal-aid',
      title: t('legal-aid.record'),
      fields: [{ name: 'status', kind: 'choice', label: status, options: optionsOf(LEGAL_AID_STATUSES, (each) => t(`legal-aid.${each}`)) }],
    },
    advice: {
      route: 'legal-advice',
      title: t('advice.record'),
      hint: t('advice.hint'),
      fields: [
        { name: 'advisedOn', kind: 'day', label: t('record-form:date'), initial: today() },
        {
          name: 'language',
          kind: 'select',
          label: t('referral-form:language'),
          options: useLanguages(language ? [language] : []),
          initial: language ?? '',
        },
        { name: 'topics', kind: 'choices', label: t('topics'), options: optionsOf(ADVICE_TOPICS, (topic) => t(`topic.${topic}`)) },
        {
          name: 'remedyFinding',
          kind: 'select',
          label: t('finding'),
          options: optionsOf(REMEDY_FINDINGS, answerOf),
          isOptional: true,
          isAsked: coversRemedies,
        },
      ],
    },
    proceedings: {
      route: 'proceedings',
      title: t('proceedings.record'),
      fields: [
        { name: 'stage', kind: 'select', label: status, options: optionsOf(PROCEEDINGS_STAGES, answerOf) },
        { ...yesOrNo, name: 'statementGiven', label: t('referral:cooperation.given'), isOptional: true },
        { ...yesOrNo, name: 'presenceNeeded', label: t('facts:presenceNeeded'), isOptional: true },
        { name: 'confirmedBy', kind: 'select', label: t('confirmed-by'), options: optionsOf(PROCEEDINGS_BODIES, whoOf), isOptional: true },
        { name: 'confirmedOn', kind: 'day', label: t('record-form:date'), isAsked: ({ confirmedBy }) => Boolean(confirmedBy) },
      ],
    },
    witnessProtection: {
      route: 'witness-protection',
      title: t('witness.record'),
      fields: [
        { name: 'status', kind: 'choice', label: status, options: optionsOf(WITNESS_PROTECTION_STATUSES, answerOf) },
        { name: 'countries', kind: 'search', label: t('witness.countries'), options: useCountries(), isOptional: true },
        { name: 'assessedOn', kind: 'day', label: t('witness.assessed'), isOptional: true },
      ],
      complete: (body) => ({ countries: [], ...body }),
    },
  } as const satisfies Record<string, Action>;
}
