import type { FactName, Facts } from '@safeguard/contracts';
import { PROCESS_RULES } from '../rules/process-rules.js';
import { isAboutSame, onePerFact } from './risk-indicators.js';
import type { Statement, StatementOnRecord } from './risk-indicators.js';

const YES = ['yes'];

/** Ours. The grave factors, coercion, and the claims, orders and findings behind the absolute bars. */
export const GRAVE_FACTS: Readonly<Partial<Record<FactName, readonly string[]>>> = {
  ...PROCESS_RULES.newRisks.groups.graveFactors,
  coercionSigns: YES,
  realRiskOfHarm: YES,
  identificationStatus: ['not-started', 'indicators-noted', 'reasonable-grounds'],
  identificationChallenge: ['review-pending', 'court-pending'],
  reflectionStatus: ['not-offered', 'running'],
  asylumStatus: ['wishes-to-claim', 'pending', 'appeal-pending', 'protected'],
  appealStatus: ['time-limit-running', 'pending'],
  interimMeasure: YES,
  returnDecision: ['suspended', 'annulled'],
  seriousIllness: YES,
  treatmentAccessible: ['no'],
  selfHarmRisk: YES,
  pregnancy: ['late', 'recent-birth'],
  travelFitness: ['unfit'],
  childSituation: ['separated', 'unaccompanied'],
  bestInterestsOutcome: ['against-return'],
  familyAssessment: ['negative'],
  decisionWeighedChild: ['no'],
  receptionVerifiedFirst: ['no'],
};

const isGraveFact = (name: string, value: string | null): boolean => GRAVE_FACTS[name as FactName]?.includes(value ?? '') === true;

/** Guarded themselves, but a step down from the other values of their fact. */
const MILDER: Readonly<Partial<Record<string, string>>> = { asylumStatus: 'protected', appealStatus: 'time-limit-running' };
export const isFullyGrave = ({ name, value }: Statement): boolean => isGraveFact(name, value) && MILDER[name] !== value;

/** Whether a procedure comes to its ordinary end: she is recognised, or a period is over. */
export function hasRunItsCourse({ name, value }: Statement, after: Facts): boolean {
  if (name === 'identificationStatus') return after[name] === 'confirmed';
  if (name === 'reflectionStatus') return after[name] === 'ended';
  return name === 'appealStatus' && value === 'time-limit-running' && after[name] !== undefined;
}

/**
 * Those on file to which a change gives any other value: by way of `unknown` or `not-assessed` they would go in two steps. A transfer to
 * another State ends the wait for an asylum claim (SG-20).
 */
export function graveFactsGone(before: readonly Statement[], stated: readonly Statement[]): Statement[] {
  const isTransfer = ({ name, value }: Statement): boolean => name === 'responsibleStateTransfer' && value === 'yes';
  const isTransferred = stated.some(isTransfer) && !before.some(isTransfer);
  const hasTransfer = onePerFact([...stated, ...before]).some(isTransfer);
  // A claim that another State takes over bars less than protection does.
  const isStepDown = (was: Statement, now: Statement): boolean => !isFullyGrave(now) || (hasTransfer && was.value === 'protected');
  const isGone = (was: Statement): boolean =>
    stated.some((one) => isAboutSame(one, was) && one.value !== was.value && isStepDown(was, one)) ||
    (isTransferred && was.name === 'asylumStatus' && isFullyGrave(was));
  return before.filter((was) => isGraveFact(was.name, was.value) && isGone(was));
}

export interface GraveEntry extends StatementOnRecord {
  /** The day on which that account brought it onto the file; null where it only gave another's entry a new value. */
  readonly ownSince: string | null;
}

/** The latest for each fact and person. @param said newest first */
export function graveEntries(said: readonly StatementOnRecord[]): GraveEntry[] {
  const grave = said.filter(({ name, value }) => isGraveFact(name, value));
  return onePerFact(grave).map((entry) => {
    const first = grave.find((one) => isAboutSame(one, entry) && (one.by !== entry.by || !isGraveFact(one.name, one.was)));
    return { ...entry, ownSince: first?.by === entry.by ? first.saidOn : null };
  });
}
