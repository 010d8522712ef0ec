import { AUTHORITY_CONDITIONS, authorityConditionsAmong } from '@safeguard/contracts';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';

/** G-11: what is checked again inside the last 72 hours before departure. */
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

/** An enforced return rests on no consent, and a condition is asked where a promise has it; every other check is asked of every return. */
export function requiredRechecks(ownWish: boolean, conditions: readonly string[]): RecheckKind[] {
  return [...ALWAYS.filter((kind) => ownWish || kind !== 'consent'), ...authorityConditionsAmong(conditions)];
}
