import type { FactName } from '@safeguard/contracts';
import { isAboutSame } from './warnings.js';
import type { SaidByOthers, Statement } from './warnings.js';

const YES = ['yes'];

/** Ours. The grave factors RF-01 to RF-06, coercion, and what bars a return (SG-01, SG-16, SG-20, SG-21, SG-28 to SG-32) and does not end by a date. */
export const GRAVE_FACTS: Readonly<Partial<Record<FactName, readonly string[]>>> = {
  traffickersAtDestination: YES,
  threatsReceived: YES,
  familyInvolved: YES,
  retrafficked: YES,
  honourViolenceRisk: YES,
  partnerViolenceRisk: YES,
  criminalisationRisk: YES,
  coercionSigns: YES,
  realRiskOfHarm: YES,
  identificationChallenge: ['review-pending', 'court-pending'],
  asylumStatus: ['wishes-to-claim', 'pending', 'appeal-pending'],
  appealStatus: ['pending'],
  interimMeasure: YES,
  returnDecision: ['suspended', 'annulled'],
  seriousIllness: YES,
  selfHarmRisk: YES,
  pregnancy: ['late', 'recent-birth'],
  travelFitness: ['unfit'],
  bestInterestsOutcome: ['against-return'],
  familyAssessment: ['negative'],
};

const isGraveFact = (name: string, value: string | null): boolean => GRAVE_FACTS[name as FactName]?.includes(value ?? '') === true;

/** Those on file to which a change gives any other value: by way of `unknown` or `not-assessed` they would go in two steps. */
export function graveFactsGone(before: readonly Statement[], stated: readonly Statement[]): Statement[] {
  const harmless = stated.filter(({ name, value }) => !isGraveFact(name, value) && value !== 'not-a-child');
  return before.filter((was) => isGraveFact(was.name, was.value) && harmless.some((one) => isAboutSame(one, was)));
}

/** Whether that account brought it onto the file, and did not only give another's entry a new value. */
export const isEntryOf = ({ name, was, by }: SaidByOthers, userId: string): boolean => by === userId && !isGraveFact(name, was);
