import type { FactName, Facts } from '@safeguard/contracts';
import { PROCESS_RULES } from '../rules/process-rules.js';
import { isAboutSame, onePerFact } from './risk-indicators.js';
import type { Statement, StatementOnRecord } from './risk-indicators.js';

const YES = ['yes'];

/** The grave factors, coercion, and the claims, orders and findings behind the legal bars. The selection is project policy. */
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

/** Values that are protected too, but are milder than the other grave values of their fact. */
const MILDER: Readonly<Partial<Record<string, string>>> = { asylumStatus: 'protected', appealStatus: 'time-limit-running' };
export const isFullyGrave = ({ name, value }: Statement): boolean => isGraveFact(name, value) && MILDER[name] !== value;

/** Returns whether a procedure reaches its ordinary end: the person is recognised as a victim, or a period expires. */
export function endsNormally({ name, value }: Statement, after: Facts): boolean {
  if (name === 'identificationStatus') return after[name] === 'confirmed' || after[name] === 'presumed-final';
  if (name === 'reflectionStatus') return after[name] === 'ended';
  return name === 'appealStatus' && value === 'time-limit-running' && after[name] !== undefined;
}

/**
 * Returns the grave facts that a change removes. `unknown` and `not-assessed` count as removal, or a fact could be removed in two steps. A
 * transfer to another State ends the wait for an asylum claim (SG-20).
 */
export function removedGraveFacts(before: readonly Statement[], stated: readonly Statement[]): Statement[] {
  const isTransfer = ({ name, value }: Statement): boolean => name === 'responsibleStateTransfer' && value === 'yes';
  const isTransferred = stated.some(isTransfer) && !before.some(isTransfer);
  const hasTransfer = onePerFact([...stated, ...before]).some(isTransfer);
  // A claim that another State takes over is a weaker bar than granted protection.
  const isStepDown = (was: Statement, now: Statement): boolean => !isFullyGrave(now) || (hasTransfer && was.value === 'protected');
  const isRemoved = (was: Statement): boolean =>
    stated.some((one) => isAboutSame(one, was) && one.value !== was.value && isStepDown(was, one)) ||
    (isTransferred && was.name === 'asylumStatus' && isFullyGrave(was));
  return before.filter((was) => isGraveFact(was.name, was.value) && isRemoved(was));
}

export interface GraveEntry extends StatementOnRecord {
  /** The day on which the account entered the grave fact. Null if the account only changed the value of another account's entry. */
  readonly ownSince: string | null;
}

/**
 * Returns the latest grave entry for each fact and person.
 * @param history newest first
 */
export function graveEntries(history: readonly StatementOnRecord[]): GraveEntry[] {
  const grave = history.filter(({ name, value }) => isGraveFact(name, value));
  return onePerFact(grave).map((entry) => {
    const first = grave.find((one) => isAboutSame(one, entry) && (one.by !== entry.by || !isGraveFact(one.name, one.was)));
    return { ...entry, ownSince: first?.by === entry.by ? first.saidOn : null };
  });
}
