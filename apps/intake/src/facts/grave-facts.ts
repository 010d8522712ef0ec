import type { FactName } from '@safeguard/contracts';
import { isAboutSame, onePerFact } from './warnings.js';
import type { SaidByOthers, Statement } from './warnings.js';

const YES = ['yes'];

/** RF-01 to RF-06. */
export const GRAVE_FACTORS = {
  traffickersAtDestination: YES,
  threatsReceived: YES,
  familyInvolved: YES,
  retrafficked: YES,
  honourViolenceRisk: YES,
  partnerViolenceRisk: YES,
  criminalisationRisk: YES,
} satisfies Partial<Record<FactName, readonly string[]>>;

/** Ours. The grave factors, coercion, and the claims, orders and findings behind the absolute bars. */
export const GRAVE_FACTS: Readonly<Partial<Record<FactName, readonly string[]>>> = {
  ...GRAVE_FACTORS,
  coercionSigns: YES,
  realRiskOfHarm: YES,
  identificationChallenge: ['review-pending', 'court-pending'],
  asylumStatus: ['wishes-to-claim', 'pending', 'appeal-pending'],
  appealStatus: ['pending'],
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
};

export const isGraveFact = (name: string, value: string | null): boolean => GRAVE_FACTS[name as FactName]?.includes(value ?? '') === true;

/**
 * Those on file to which a change gives any other value: by way of `unknown` or `not-assessed` they would go in two steps. A transfer to
 * another State ends the wait for an asylum claim (SG-20).
 */
export function graveFactsGone(before: readonly Statement[], stated: readonly Statement[]): Statement[] {
  const isTransfer = ({ name, value }: Statement): boolean => name === 'responsibleStateTransfer' && value === 'yes';
  const isTransferred = stated.some(isTransfer) && !before.some(isTransfer);
  const harmless = stated.filter(({ name, value }) => !isGraveFact(name, value));
  const isGone = (was: Statement): boolean =>
    harmless.some((one) => isAboutSame(one, was)) || (isTransferred && was.name === 'asylumStatus');
  return before.filter((was) => isGraveFact(was.name, was.value) && isGone(was));
}

export interface GraveEntry extends SaidByOthers {
  /** The day on which that account brought it onto the file; null where it only gave another's entry a new value. */
  readonly ownSince: string | null;
}

/** The latest for each fact and person. @param said newest first */
export function graveEntries(said: readonly SaidByOthers[]): GraveEntry[] {
  const grave = said.filter(({ name, value }) => isGraveFact(name, value));
  return onePerFact(grave).map((entry) => {
    const first = grave.find((one) => isAboutSame(one, entry) && (one.by !== entry.by || !isGraveFact(one.name, one.was)));
    return { ...entry, ownSince: first?.by === entry.by ? first.saidOn : null };
  });
}
