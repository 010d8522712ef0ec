import { isBeingAssessed } from '@safeguard/vocabulary/stages';
import { MAY_HAPPEN_AGAIN } from '@safeguard/vocabulary/warnings';
import { subjectOf } from '../../shared/facts/facts.js';
import { barsOf } from './bars.js';
import type { OpenSafeguard, PlannedReturn } from './planned-return.js';

const CONCERNS = ['realRiskOfHarm', 'interimMeasure', 'coercionSigns', 'transitConcern', 'ageInDoubt', 'boundByOath', ...MAY_HAPPEN_AGAIN];

/** The safeguards that missing country data keeps open. */
export const OF_COUNTRY_DATA: ReadonlySet<string> = new Set(['SG-11', 'SG-12', 'SG-13', 'SG-14', 'SG-15']);

/** Without the child safeguards of an adult, which stay open only until the document check confirms the age. */
export const listedSafeguards = ({ openSafeguards }: Pick<PlannedReturn, 'openSafeguards'>): readonly OpenSafeguard[] =>
  openSafeguards.filter(({ awaitsAgeCheck }) => !awaitsAgeCheck);

export const isAdverse = ({ standing }: OpenSafeguard): boolean => standing === 'adverse';

/** Risks and vulnerabilities that somebody has stated. They are shown even where a safeguard already answers them. */
export const statedConcerns = ({ facts }: PlannedReturn): readonly string[] => CONCERNS.filter((fact) => facts[fact] === 'yes');

/** Whether a reason of the review is a stated risk to the person or at the destination, or a protection stated to be lacking. */
export function isReportedRisk({ expression, value }: { readonly expression: string; readonly value?: unknown }): boolean {
  if (expression.startsWith('notshown(')) return value === 'no';
  return value === 'yes' && (expression.startsWith('maybe(c.') || CONCERNS.includes(subjectOf(expression) ?? ''));
}

/** As in the worklist, and also during the short review that follows each saved task. */
export const showsAssessmentProgress = (planned: PlannedReturn): boolean =>
  barsOf(planned).length === 0 &&
  (isBeingAssessed(planned) ||
    (planned.state === 'under-review' && planned.approval === null && planned.progress.assessment === 'in-progress'));
