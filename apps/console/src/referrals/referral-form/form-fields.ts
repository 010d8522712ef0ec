import { FACTS } from '@safeguard/vocabulary/facts';
import { AGE_GROUPS, URGENCIES } from '@safeguard/vocabulary/referral';
import { SCREENING_DIMENSIONS } from '@safeguard/vocabulary/referral-screening';
import type { ScreeningIndicator } from '@safeguard/vocabulary/referral-screening';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { useCountries } from '../../shared/ui/countries.js';
import { useLanguages } from '../../shared/ui/languages.js';
import { optionsOf } from '../../shared/form/fields.js';
import type { Field, FormValues } from '../../shared/form/fields.js';
import { usePrintLanguages } from '../referral-printouts/languages.js';

/** The vocabulary also has subtypes, such as sectors of labour. A subtype is offered only if it is already recorded. */
const MAIN_EXPLOITATION_TYPES = [
  ...['ForcedLabour', 'SexualExploitation', 'Servitude', 'ForcedCriminality', 'ForcedBegging', 'ForcedMarriage', 'ChildLabour'],
  ...['OrganRemoval', 'ForcedAdoption', 'Surrogacy', 'ForcedMilitaryByNonStateActors', 'Other'],
];

export interface Section {
  readonly title: string;
  readonly fields: readonly Field[];
}

const isAdult = (values: FormValues): boolean => values['ageGroup'] === 'adult';
export const isAnonymous = (values: FormValues): boolean => isAdult(values) && values['consent'] === 'refused';

/** Makes the fields optional. An empty one counts as unknown. */
const optional = (fields: readonly Field[]): Field[] => fields.map((field) => ({ ...field, isOptional: true }));
/** Marks fields as identifying: an anonymous notification neither asks for them nor sends them. */
const identifying = (fields: readonly Field[]): Field[] =>
  optional(fields).map((field) => ({ ...field, isAsked: (values) => !isAnonymous(values) }));

interface Recorded {
  readonly language?: unknown;
  readonly exploitationTypes?: unknown;
}

/** The referral form. `recorded` adds values that are on record to the choices. */
export function useFormSections(recorded: Recorded = {}) {
  const { t } = useTranslation(['referral-form', 'facts']);
  const { answerOf } = useFacts();
  const countries = useCountries();
  const languages = useLanguages(typeof recorded.language === 'string' ? [recorded.language] : []);
  const sheets = usePrintLanguages().options;
  const types = [...new Set([...MAIN_EXPLOITATION_TYPES, ...((recorded.exploitationTypes ?? []) as readonly string[])])];
  const answers = optionsOf(['yes', 'no', 'unknown'], answerOf);

  const encounter: Field[] = [
    { name: 'encounteredAt', kind: 'instant', label: t('encountered-at') },
    { name: 'ageGroup', kind: 'choice', label: t('age-group'), options: optionsOf(AGE_GROUPS, (group) => t(`age.${group}`)) },
    {
      name: 'consent',
      kind: 'choice',
      label: t('consent'),
      hint: t('consent.hint'),
      options: optionsOf(['given', 'refused', 'unable'], (answer) => t(`consent.${answer}`)),
      isAsked: isAdult,
    },
    {
      name: 'unableReasons',
      kind: 'reasons',
      label: t('unable-reasons'),
      isAsked: (values) => isAdult(values) && values['consent'] === 'unable',
    },
    {
      name: 'shareWithReturn',
      kind: 'yes-no',
      label: t('share'),
      hint: t('share.hint'),
      options: answers,
      isOptional: true,
      isAsked: (values) => isAdult(values) && values['consent'] === 'given',
    },
  ];
  const person: Field[] = [
    ...identifying([
      { name: 'identity.names.0.full', kind: 'line', label: t('name'), hint: t('name.hint') },
      { name: 'identity.birthDate', kind: 'line', label: t('birth-date'), hint: t('birth-date.hint') },
    ]),
    ...optional([
      { name: 'gender', kind: 'select', label: t('facts:gender'), options: optionsOf(FACTS.gender.values, answerOf) },
      { name: 'nationalities', kind: 'search', label: t('facts:nationalities'), options: countries },
    ]),
    ...identifying([
      { name: 'language', kind: 'select', label: t('language'), options: languages },
      { name: 'interpreterNeeded', kind: 'yes-no', label: t('interpreter'), options: answers },
      { name: 'identity.contact.safeWay', kind: 'line', label: t('contact'), hint: t('contact.hint') },
    ]),
  ];
  const situation: Field[] = [
    ...optional([{ name: 'exploitationTypes', kind: 'choices', label: t('facts:exploitationTypes'), options: optionsOf(types, answerOf) }]),
    ...identifying([
      { name: 'urgency', kind: 'choices', label: t('urgency'), options: optionsOf([...URGENCIES, 'none'], (each) => t(`urgency.${each}`)) },
    ]),
  ];
  const rights = identifying([
    {
      name: 'rights.understood',
      kind: 'yes-no',
      label: t('rights'),
      options: optionsOf(['yes', 'no', 'unknown'], (answer) => t(`rights.${answer}`)),
    },
    { name: 'rights.language', kind: 'select', label: t('rights.language'), options: sheets },
  ]);
  const more = identifying([
    { name: 'referredAt', kind: 'instant', label: t('referred-at'), hint: t('referred-at.hint') },
    {
      name: 'identity.documents',
      kind: 'list',
      label: t('document'),
      add: t('document.add'),
      fields: [
        {
          name: 'kind',
          kind: 'select',
          label: t('document.kind'),
          options: optionsOf(['passport', 'identity-card', 'other'], (kind) => t(`document.${kind}`)),
        },
        { name: 'number', kind: 'line', label: t('document.number') },
        { name: 'country', kind: 'select', label: t('facts:place.country'), options: countries, isOptional: true },
      ],
    },
    { name: 'dependants', kind: 'count', label: t('dependants') },
    {
      name: 'places',
      kind: 'list',
      label: t('facts:traffickingPlaces'),
      add: t('facts:place.add'),
      fields: [
        {
          name: 'stage',
          kind: 'select',
          label: t('facts:place.stage'),
          options: optionsOf(['recruitment', 'transit', 'exploitation'], (stage) => t(`facts:stage.${stage}`)),
        },
        { name: 'country', kind: 'select', label: t('facts:place.country'), options: countries },
      ],
    },
    { name: 'summary', kind: 'text', label: t('summary'), hint: t('summary.hint') },
  ]);
  const screening: Section[] = Object.entries(SCREENING_DIMENSIONS).map(([dimension, indicators]) => ({
    title: t(`dimension.${dimension as keyof typeof SCREENING_DIMENSIONS}`),
    fields: optional(
      (Object.keys(indicators) as ScreeningIndicator[]).map((indicator) => ({
        name: `screening.${indicator}`,
        kind: 'choice',
        label: t(`indicator.${indicator}`),
        options: answers,
      })),
    ),
  }));
  const all = [...encounter, ...person, ...situation, ...rights, ...more, ...screening.flatMap(({ fields }) => fields)];
  return { encounter, person, situation, rights, more, screening, all };
}
