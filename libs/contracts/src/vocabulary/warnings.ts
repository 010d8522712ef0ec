import { PENDING_VALUES } from './facts.js';
import type { FactName } from './facts.js';

const saying = (value: string, names: readonly FactName[]) => Object.fromEntries(names.map((name) => [name, [value]]));

/**
 * Values that speak against a return, of facts whose reassuring value rests on a paper (docs/reference/generated/codes.md#facts; the choice
 * is ours).
 */
const AGAINST: Readonly<Partial<Record<string, readonly string[]>>> = {
  ...saying('yes', [
    ...(['ageInDoubt', 'stateless', 'organisedNetwork', 'traffickersAtDestination', 'traffickersCanLocate', 'debtOutstanding'] as const),
    ...(['threatsReceived', 'gaveInformation', 'retrafficked', 'boundByOath', 'familyInvolved', 'honourViolenceRisk'] as const),
    ...(['partnerViolenceRisk', 'ostracismRisk', 'familyInHostCountry', 'soleCarerInHost', 'seriousIllness', 'treatmentOngoing'] as const),
    ...(['mentalHealthCondition', 'selfHarmRisk', 'substanceDependence', 'disability', 'presenceNeeded'] as const),
    ...(['criminalisationRisk', 'compelledOffences', 'coercionSigns', 'documentMarking', 'transitConcern', 'realRiskOfHarm'] as const),
  ]),
  ...saying('no', ['treatmentAccessible', 'canDecide', 'stateProtection', 'relocationViable', 'safeHousing', 'networkAtDestination']),
  ...saying('no', ['shareWithPartner', 'shareWithOriginAuthorities', 'responsibleStateTransfer']),
  ...saying('no', ['ownCountry', 'decisionWeighedChild', 'receptionVerifiedFirst']),
  newParent: ['yes'],
  monitoringChoice: ['declined'],
  asylumStatus: ['protected'],
  returnDecision: ['annulled'],
  residenceOption: ['available'],
  pregnancy: ['early', 'late', 'recent-birth'],
  familySupport: ['hostile', 'none'],
  familyAssessment: ['negative'],
  childSituation: ['separated', 'unaccompanied'],
  bestInterestsOutcome: ['against-return'],
};

/** That the person was not asked yet warns of nothing: her answer is recorded whenever it comes. */
const { consentStatus: _hers, monitoringChoice: _hersToo, ...AWAITED } = PENDING_VALUES;

/** What speaks against a return, and what it still has to wait for. */
export const WARNINGS: ReadonlyMap<string, readonly string[]> = new Map<string, readonly string[]>(
  Object.keys({ ...AGAINST, ...AWAITED }).map((name) => [
    name,
    [...(AGAINST[name] ?? []), ...(AWAITED[name as keyof typeof AWAITED] ?? [])],
  ]),
);

/**
 * Warnings that bar less than the others of their fact: nobody with protection is kept from going home, nor in an early pregnancy from
 * flying, and a family that is not there does no harm.
 */
export const MILD_WARNINGS: Readonly<Partial<Record<string, string>>> = {
  asylumStatus: 'protected',
  pregnancy: 'early',
  familySupport: 'none',
};

/** What people state, and whose `yes` outdates papers: it does so anew when it happens again or gets worse. */
export const MAY_HAPPEN_AGAIN: readonly FactName[] = [
  ...(['traffickersAtDestination', 'threatsReceived', 'familyInvolved', 'retrafficked', 'honourViolenceRisk'] as const),
  ...(['partnerViolenceRisk', 'criminalisationRisk', 'traffickersCanLocate', 'debtOutstanding', 'gaveInformation'] as const),
  ...(['organisedNetwork', 'ostracismRisk', 'selfHarmRisk', 'seriousIllness', 'mentalHealthCondition', 'substanceDependence'] as const),
  ...(['treatmentOngoing', 'disability', 'detained', 'compelledOffences', 'entryBan', 'presenceNeeded'] as const),
  ...(['familyInHostCountry', 'soleCarerInHost'] as const),
];
