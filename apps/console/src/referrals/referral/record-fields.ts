import { AGE_GROUPS, DISQUALIFICATION_GROUNDS, REFERRAL_CONSENT_CODES, RETURN_EVENTS, URGENCIES } from '@safeguard/vocabulary/referral';
import { useTranslation } from 'react-i18next';
import { optionsOf, today } from '../../shared/form/fields.js';
import type { Field } from '../../shared/form/fields.js';

const CONFERENCE_ROLES = [
  ...(['identifier', 'counsellor', 'representative', 'guardian', 'police', 'prosecutor', 'immigration'] as const),
  ...(['social-services', 'child-protection', 'health', 'ngo', 'interpreter', 'other'] as const),
];

/** Fields that many records have. */
export function useCommonFields() {
  const { t } = useTranslation(['record-form', 'referral']);
  return {
    reasons: { name: 'reasons', kind: 'reasons', label: t('reasons') },
    note: { name: 'reasons', kind: 'text', label: t('note'), isOptional: true },
    happenedAt: { name: 'happenedAt', kind: 'instant', label: t('referral:when'), hint: t('referral:when.hint'), isOptional: true },
    yesOrNo: { kind: 'yes-no', options: optionsOf(['yes', 'no'], (answer) => t(answer)) },
  } as const;
}

/** The fields of each kind of record. The forms ask for them, and the history shows them. */
export function useRecordFields() {
  const { t } = useTranslation(['referral', 'referral-form', 'referral-mechanism', 'record-form', 'terms']);
  const { reasons, note, happenedAt, yesOrNo } = useCommonFields();
  const needs = {
    name: 'needs',
    kind: 'choices',
    label: t('referral-form:urgency'),
    options: optionsOf(URGENCIES, (need) => t(`referral-form:urgency.${need}`)),
  } as const;
  const participants = optionsOf(CONFERENCE_ROLES, (role) => {
    if (role === 'child-protection') return t('terms:who.child-protection-authority');
    if (role === 'interpreter') return t('interpreter');
    const isInTerms =
      role === 'identifier' || role === 'counsellor' || role === 'representative' || role === 'guardian' || role === 'prosecutor';
    return isInTerms ? t(`terms:who.${role}`) : t(`referral-mechanism:referrer.${role}`);
  });
  const document = { name: 'document', kind: 'line', label: t('document'), isOptional: true } as const;
  const positions = {
    name: 'positions',
    kind: 'list',
    label: t('panel.member'),
    add: t('panel.add'),
    fields: [
      { name: 'member', kind: 'line', label: t('name') },
      { name: 'vote', kind: 'choice', label: t('vote'), options: optionsOf(['for', 'against', 'abstain'], (vote) => t(`vote.${vote}`)) },
      { name: 'reasons', kind: 'text', label: t('vote.reasons'), isOptional: true },
    ],
  } as const;
  const outcome = { name: 'outcome', kind: 'choice', label: t('outcome') } as const;
  const answer = [
    { ...outcome, options: optionsOf(['positive', 'negative'], (each) => t(`step.${each}`)) },
    reasons,
    positions,
    document,
    happenedAt,
  ] as const;
  return {
    decision: answer,
    opinion: answer,
    notification: [{ name: 'notifiedOn', kind: 'day', label: t('notified-on'), initial: today() }],
    challenge: [
      {
        name: 'type',
        kind: 'choice',
        label: t('challenge.type'),
        options: optionsOf(['review', 'court'], (type) => t(`challenge.${type}`)),
      },
      reasons,
      happenedAt,
    ],
    'challenge-outcome': [
      { ...outcome, options: optionsOf(['allowed', 'dismissed', 'withdrawn'], (each) => t(`challenge.${each}`)) },
      reasons,
      positions,
      document,
      happenedAt,
    ],
    reflection: [{ name: 'through', kind: 'day', label: t('last-day') }, reasons],
    'date-correction': [
      { name: 'referredAt', kind: 'instant', label: t('referred-at') },
      { name: 'through', kind: 'day', label: t('last-day') },
      reasons,
    ],
    disqualification: [
      { name: 'ground', kind: 'choice', label: t('ground'), options: optionsOf(DISQUALIFICATION_GROUNDS, (each) => t(`ground.${each}`)) },
      reasons,
      happenedAt,
    ],
    cooperation: [
      { ...yesOrNo, name: 'given', label: t('cooperation.given') },
      { ...reasons, isOptional: true },
    ],
    permit: [
      {
        name: 'event',
        kind: 'choice',
        label: t('record-form:status'),
        options: optionsOf(['requested', 'granted', 'refused', 'ended'], (event) => t(`permit.${event}`)),
      },
      { name: 'validUntil', kind: 'day', label: t('valid-until'), isOptional: true, isAsked: ({ event }) => event === 'granted' },
      note,
    ],
    consent: [
      { name: 'code', kind: 'select', label: t('consent.to'), options: optionsOf(REFERRAL_CONSENT_CODES, (code) => t(`terms:${code}`)) },
      { name: 'given', kind: 'yes-no', label: t('consent.answer'), options: optionsOf(['yes', 'no'], (each) => t(`consent.${each}`)) },
      note,
    ],
    age: [
      {
        name: 'ageGroup',
        kind: 'choice',
        label: t('referral-form:age-group'),
        options: optionsOf(AGE_GROUPS, (group) => t(`referral-form:age.${group}`)),
      },
      reasons,
    ],
    capacity: [
      { ...yesOrNo, name: 'isAble', label: t('capacity.able') },
      { name: 'assessedOn', kind: 'day', label: t('record-form:date'), initial: today() },
      reasons,
    ],
    guardian: [
      { name: 'name', kind: 'line', label: t('name') },
      { name: 'appointedOn', kind: 'day', label: t('guardian.on'), initial: today() },
      {
        name: 'appointedBy',
        kind: 'choice',
        label: t('guardian.by'),
        options: optionsOf(['court', 'child-protection-authority'], (body) => t(`terms:who.${body}`)),
      },
      document,
    ],
    asylum: [
      {
        name: 'status',
        kind: 'choice',
        label: t('record-form:status'),
        options: optionsOf(['none', 'wish', 'claimed', 'appeal', 'granted', 'refused'], (status) => t(`asylum.${status}`)),
      },
      note,
    ],
    'urgent-need': [needs, { ...reasons, label: t('referral-form:need.happened') }],
    'urgent-help': [needs, { ...reasons, label: t('referral-form:help.given') }],
    'return-event': [
      {
        name: 'returnEvent',
        kind: 'choice',
        label: t('record-form:status'),
        options: optionsOf(RETURN_EVENTS, (event) => t(`referral-form:return.${event}`)),
      },
      { name: 'travelDate', kind: 'day', label: t('record-form:date') },
    ],
    whereabouts: [{ ...yesOrNo, name: 'isMissing', label: t('missing') }, note],
    conference: [
      { name: 'participants', kind: 'choices', label: t('conference.participants'), options: participants },
      { name: 'personHeard', kind: 'flag', label: t('conference.person-heard') },
      { name: 'representativeHeard', kind: 'flag', label: t('conference.representative-heard') },
      { name: 'conclusion', kind: 'reasons', label: t('conference.conclusion') },
      {
        name: 'positions',
        kind: 'list',
        label: t('conference.position'),
        add: t('conference.position.add'),
        fields: [
          { name: 'role', kind: 'select', label: t('role'), options: participants },
          { name: 'position', kind: 'text', label: t('conference.position') },
          { name: 'dissents', kind: 'flag', label: t('conference.dissents') },
        ],
      },
      {
        name: 'tasks',
        kind: 'list',
        label: t('conference.task'),
        add: t('conference.task.add'),
        fields: [
          { name: 'task', kind: 'line', label: t('conference.task') },
          { name: 'owner', kind: 'select', label: t('conference.owner'), options: participants },
          { name: 'dueOn', kind: 'day', label: t('due') },
        ],
      },
      happenedAt,
    ],
  } as const satisfies Record<string, readonly Field[]>;
}
