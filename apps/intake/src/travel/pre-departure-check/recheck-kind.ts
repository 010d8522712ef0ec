import { AUTHORITY_CONDITIONS, authorityConditionsAmong } from '@safeguard/contracts';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';

/** The pre-departure checks, which are made within the last 72 hours before departure (G-11). */
export const RECHECKS = {
  consent: { title: 'consent re-confirmed by the person', safeguard: 'SG-23' },
  fitness: { title: 'fitness to travel re-checked (EV-17, EV-35)', safeguard: 'SG-29' },
  litigation: { title: 'litigation record re-checked (EV-10)', safeguard: 'SG-21' },
  'papers-and-plan': {
    title: 'travel documents (EV-28) and travel plan (EV-22) in order, and the person knows who will meet them',
    safeguard: 'SG-35',
  },
  'interpreter-paid': { title: 'an interpreter is paid for, as a partner asks', safeguard: 'SG-34' },
  'medicine-for-30-days': { title: 'the person has medicine for 30 days, as a partner asks', safeguard: 'SG-34' },
  'escort-to-arrival-point': { title: 'an escort goes to the point of arrival, as a partner asks', safeguard: 'SG-34' },
} as const satisfies Record<string, { title: string; safeguard: string }>;

export type RecheckKind = keyof typeof RECHECKS;
export const RECHECK_KINDS = Object.keys(RECHECKS) as RecheckKind[];
export const RECHECK_WINDOW_HOURS = PROCESS_RULES.preDepartureChecks.hours;

const ALWAYS = RECHECK_KINDS.filter((kind) => !AUTHORITY_CONDITIONS.some((condition) => condition === kind));

/**
 * Returns the required checks. Consent is checked only for a voluntary return, and a partner's condition only if a confirmation has it. All
 * other checks apply to every return.
 */
export function requiredRechecks(isOwnWish: boolean, conditions: readonly string[]): RecheckKind[] {
  return [...ALWAYS.filter((kind) => isOwnWish || kind !== 'consent'), ...authorityConditionsAmong(conditions)];
}
