import type { Outcome } from './identification-kinds.js';
import type { StepState } from './steps.js';

export interface StepBlocker {
  readonly code: 'not-started' | 'already-answered' | 'too-early' | 'opinion-missing' | 'cooperation-missing';
  readonly detail: string;
}

const notStarted = ({ step }: StepState): StepBlocker => ({
  code: 'not-started',
  detail: `This step needs a positive decision on "${step.after}" first.`,
});

export function opinionBlocker(state: StepState, body: string): StepBlocker | null {
  if (state.openedAt === null) return notStarted(state);
  return state.missingOpinions.includes(body) ? null : { code: 'already-answered', detail: 'This body has already given its opinion.' };
}

/** Returns why a body cannot decide a step at this instant, or null if it can. */
export function decisionBlocker(state: StepState, body: string, outcome: Outcome, at: Date): StepBlocker | null {
  const { openedAt, notBefore, decidableBy, missingOpinions, lacksCooperation } = state;
  if (openedAt === null) return notStarted(state);
  if (!decidableBy.includes(body))
    return { code: 'already-answered', detail: 'This step has been decided. A refusal can be reviewed, or reopened on new facts.' };
  if (notBefore !== null && at <= notBefore)
    return { code: 'too-early', detail: `This step cannot be decided until after ${notBefore.toISOString()}.` };
  if (missingOpinions.length > 0) return { code: 'opinion-missing', detail: `Record the opinion of ${missingOpinions.join(', ')} first.` };
  if (lacksCooperation && outcome === 'positive')
    return { code: 'cooperation-missing', detail: 'Record first that the person has given a statement to investigators.' };
  return null;
}
