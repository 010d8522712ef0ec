import { Text } from '@mantine/core';
import {
  ADVICE_TOPICS,
  LEGAL_AID_STATUSES,
  PROCEEDINGS_BODIES,
  PROCEEDINGS_STAGES,
  REMEDY_FINDINGS,
  WITNESS_PROTECTION_STATUSES,
} from '@safeguard/vocabulary/justice';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { useFacts } from '../../shared/facts/facts.js';
import { useCountries } from '../../shared/ui/countries.js';
import { useLanguages } from '../../shared/ui/languages.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Actions } from '../record-form/actions.js';
import type { Action } from '../record-form/actions.js';
import { Card } from '../record-form/card.js';
import { FieldValues } from '../record-form/field-values.js';
import { optionsOf, today, typedOf } from '../../shared/form/fields.js';
import type { Typed } from '../../shared/form/fields.js';
import { Unverified } from '../referral-mechanism/unverified.js';
import { useCommonFields } from '../referral/record-fields.js';
import { mayRecord } from '../referral/referral.js';
import type { SectionProps } from '../referral/referral.js';
import { ClaimCard, useNewClaim } from './claims.js';
import { Offences } from './offences.js';

const coversRemedies = ({ topics }: Typed): boolean => Array.isArray(topics) && topics.includes('remedies');

function useJusticeActions(language: string | null | undefined) {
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

/** Legal aid, proceedings, protection, offences and claims. An identifier sees neither offences nor claims. */
export default function Justice({ referral }: SectionProps) {
  const { t } = useTranslation(['referral-justice', 'referral-mechanism', 'record-form', 'facts']);
  const { referralId } = referral;
  const found = api.useQuery('get', '/api/referrals/{referralId}/justice', { params: { path: { referralId } } }, { gcTime: 0 });
  const actions = useJusticeActions(referral.person?.language);
  const newClaim = useNewClaim({ referral });
  const may = mayRecord(referral, ['representative', 'guardian']);
  /** A record that replaces the earlier one starts from it. */
  const card = (title: string, action: Action, records: readonly (object | null)[], replaces = true) => (
    <Card title={title}>
      {records.every((record) => record === null) && <Text size="sm">{t('record-form:nothing')}</Text>}
      {records.map((record, index) => (
        <FieldValues key={index} fields={action.fields} data={record} />
      ))}
      <Actions referralId={referralId} actions={[may && { ...action, initial: replaces ? typedOf(action.fields, records[0]) : {} }]} />
    </Card>
  );
  return (
    <Loaded query={found}>
      {({ legalAid, advice, proceedings, witnessProtection, offences, claims, openClaims, suggestedRoutes }) => (
        <>
          {claims?.map((claim) => (
            <div key={claim.claimId} className="case-cards">
              <ClaimCard referral={referral} claim={claim} />
            </div>
          ))}
          <div className="case-cards">
            <Card title={t('facts:remedyStatus')}>
              <Text size="sm">{t(claims === null ? 'claims.hidden' : 'claims.hint', { count: openClaims })}</Text>
              {suggestedRoutes.map((route) => (
                <Text key={route} size="sm" component="div">
                  {t('claims.suggested', { route: t(`referral-mechanism:route.${route}`) })}
                  <Unverified mechanism={referral.mechanism} path={`remedies.${route}`} />
                </Text>
              ))}
              <Actions referralId={referralId} actions={[may && { ...newClaim, isPrimary: claims?.length === 0 }]} />
            </Card>
          </div>
          <div className="case-cards">
            {card(t('legal-aid'), actions.legalAid, [legalAid])}
            {card(t('advice'), actions.advice, advice, false)}
          </div>
          <div className="case-cards">
            {card(t('facts:proceedings'), actions.proceedings, [proceedings])}
            {card(t('facts:witnessProtection'), actions.witnessProtection, [witnessProtection])}
          </div>
          <div className="case-cards">{offences !== null && <Offences referral={referral} offences={offences} />}</div>
        </>
      )}
    </Loaded>
  );
}
