import type { AgeGroup } from './referral.js';

type Strength = 'strong' | 'medium' | 'weak';

/**
 * Screening indicators in the six dimensions of the ILO and European Commission's Delphi survey (2009). The list is this project's
 * shortened adaptation. Its strengths and the rule in `isPositive` were not verified against the survey.
 */
export const SCREENING_DIMENSIONS = {
  'deceptive-recruitment': {
    'deceived-about-work': 'strong',
    'deceived-about-pay': 'medium',
    'deceived-about-conditions': 'medium',
    'deceived-about-status': 'medium',
    'deceived-about-schooling': 'weak',
  },
  'coercive-recruitment': {
    'recruited-by-violence': 'strong',
    'abducted-or-sold': 'medium',
    'recruited-through-debt': 'medium',
    'recruited-by-threats': 'medium',
  },
  'vulnerability-at-recruitment': {
    poverty: 'medium',
    'family-hardship': 'medium',
    'irregular-at-recruitment': 'medium',
    'beliefs-abused': 'weak',
  },
  exploitation: {
    'excessive-hours': 'strong',
    'used-for-gain': 'strong',
    'little-pay': 'medium',
    'hazardous-work': 'medium',
    'bad-housing': 'medium',
    'schooling-denied': 'weak',
  },
  'coercion-at-destination': {
    'documents-taken': 'strong',
    'debt-bondage': 'strong',
    confinement: 'strong',
    violence: 'strong',
    threats: 'medium',
    'wages-withheld': 'medium',
    'forced-tasks': 'medium',
  },
  'vulnerability-at-destination': {
    dependency: 'medium',
    'unfamiliar-surroundings': 'medium',
    'irregular-status': 'medium',
    'past-hardship': 'weak',
  },
} as const satisfies Record<string, Record<string, Strength>>;

type Dimension = keyof typeof SCREENING_DIMENSIONS;
export type ScreeningIndicator = { [D in Dimension]: keyof (typeof SCREENING_DIMENSIONS)[D] }[Dimension];
export const SCREENING_INDICATORS = Object.values(SCREENING_DIMENSIONS).flatMap((each) => Object.keys(each)) as ScreeningIndicator[];

/** An indicator that is left out is unknown. */
export type ScreeningAnswers = Readonly<Partial<Record<ScreeningIndicator, 'yes' | 'no' | 'unknown'>>>;

export const SCREENING_RESULTS = ['strong-signs', 'some-signs', 'none-recorded'] as const;
export type ScreeningResult = (typeof SCREENING_RESULTS)[number];

const presentIn = (dimension: Dimension, answers: ScreeningAnswers): Strength[] =>
  (Object.entries(SCREENING_DIMENSIONS[dimension]) as [ScreeningIndicator, Strength][])
    .filter(([indicator]) => answers[indicator] === 'yes')
    .map(([, strength]) => strength);

/** A dimension is positive if it has a strong indicator plus any other, or three indicators of which two are medium. */
function isPositive(present: readonly Strength[]): boolean {
  if (present.includes('strong')) return present.length >= 2;
  return present.length >= 3 && present.filter((strength) => strength === 'medium').length >= 2;
}

/** Computes the screening result, which only advises the identifier. No result causes a referral to be refused. */
export function screeningResult(answers: ScreeningAnswers, ageGroup: AgeGroup): ScreeningResult {
  const positive = (Object.keys(SCREENING_DIMENSIONS) as Dimension[]).filter((dimension) => isPositive(presentIn(dimension, answers)));
  const isExploitedChild = ageGroup !== 'adult' && presentIn('exploitation', answers).length > 0;
  if (isExploitedChild || (positive.includes('exploitation') && positive.length >= 2)) return 'strong-signs';
  return Object.values(answers).includes('yes') ? 'some-signs' : 'none-recorded';
}
