import type { EvidenceKind } from './evidence.js';
import type { Role } from './process.js';
import { CONTROL_METHODS, EDUCATION_LEVELS, EXPLOITATION_TYPES } from './trafficking.js';

/** Who may establish a fact (docs/concepts/risk-review.md). `system` = derived by intake or the review, and refused in requests. */
export type FactAuthor =
  | 'officer'
  | 'competent-authority'
  | 'counsellor'
  | 'physician'
  | 'lawyer'
  | 'guardian'
  | 'partner'
  | 'person'
  | 'system';

interface Declared {
  /** Stable code, never reused. */
  readonly code: `F-${string}`;
  readonly by: readonly FactAuthor[];
  /** A reassuring value counts only while this evidence is valid (docs/concepts/risk-review.md). */
  readonly evidence?: `EV-${string}`;
  /** B special or security-sensitive, C other case fact, D low. Class A is never a fact that travels. */
  readonly dataClass: 'B' | 'C' | 'D';
}

export type FactDeclaration = Declared &
  (
    | { readonly kind: 'tri' }
    | { readonly kind: 'disclosure' }
    | { readonly kind: 'enum'; readonly values: readonly string[] }
    | { readonly kind: 'integer' }
    // Only `values` are taken in, but older files and their messages may hold other codes.
    | { readonly kind: 'text'; readonly values: readonly string[] }
    | { readonly kind: 'set'; readonly values: readonly string[] }
    | { readonly kind: 'country' }
    | { readonly kind: 'countries' }
    | { readonly kind: 'region' }
    | { readonly kind: 'languages' }
    | { readonly kind: 'places' }
  );

/**
 * Every coded case fact (docs/reference/generated/codes.md#facts). A fact left out is unknown; disclosure-only facts start as
 * `not-disclosed`. Identity (F-ID-12) is no coded fact and the travel window (F-DT-04) is a field of its own.
 */
export const FACTS = {
  // identity and status
  identificationStatus: {
    code: 'F-ID-01',
    kind: 'enum',
    values: ['not-started', 'indicators-noted', 'reasonable-grounds', 'confirmed', 'refused'],
    by: ['competent-authority'],
    evidence: 'EV-07',
    dataClass: 'B',
  },
  identificationChallenge: {
    code: 'F-ID-02',
    kind: 'enum',
    values: ['none', 'review-pending', 'court-pending', 'exhausted'],
    by: ['competent-authority', 'lawyer'],
    evidence: 'EV-07',
    dataClass: 'B',
  },
  identifyingBody: {
    code: 'F-ID-03',
    kind: 'enum',
    values: ['police', 'ngo', 'court-or-prosecution', 'other-government', 'other'],
    by: ['competent-authority'],
    evidence: 'EV-07',
    dataClass: 'C',
  },
  /** `under-18`: nothing finer known */
  ageBand: {
    code: 'F-ID-04',
    kind: 'enum',
    values: ['0-11', '12-15', '16-17', 'under-18', '18-20', '21-29', '30-59', '60-plus'],
    by: ['system'],
    dataClass: 'C',
  },
  ageInDoubt: { code: 'F-ID-05', kind: 'tri', by: ['competent-authority', 'guardian'], evidence: 'EV-28', dataClass: 'C' },
  /** yes if under 18, or 18 reached in this process less than 6 months ago, or ageInDoubt yes; unknown if ageBand or ageInDoubt is unknown */
  isChild: { code: 'F-ID-06', kind: 'tri', by: ['system'], dataClass: 'C' },
  gender: {
    code: 'F-ID-07',
    kind: 'enum',
    values: ['feminine', 'masculine', 'trans-feminine', 'trans-masculine', 'non-conforming'],
    by: ['person'],
    dataClass: 'B',
  },
  /** list ISO 3166-1 */
  nationalities: { code: 'F-ID-08', kind: 'countries', by: ['officer'], evidence: 'EV-28', dataClass: 'C' },
  /** of the person and every child travelling along, the least secure */
  destinationAdmission: {
    code: 'F-ID-09',
    kind: 'enum',
    values: ['national', 'permanent-right', 'temporary-right', 'none'],
    by: ['officer'],
    evidence: 'EV-28',
    dataClass: 'C',
  },
  stateless: { code: 'F-ID-10', kind: 'tri', by: ['officer', 'lawyer'], evidence: 'EV-28', dataClass: 'C' },
  /** list ISO 639 */
  languages: { code: 'F-ID-11', kind: 'languages', by: ['counsellor'], dataClass: 'C' },
  /** of nationality or of former habitual residence; the review reads it as yes for a national */
  ownCountry: { code: 'F-ID-13', kind: 'tri', by: ['officer', 'lawyer'], evidence: 'EV-28', dataClass: 'C' },
  // trafficking experience
  exploitationTypes: {
    code: 'F-TX-01',
    kind: 'set',
    values: EXPLOITATION_TYPES,
    by: ['competent-authority', 'counsellor'],
    evidence: 'EV-07',
    dataClass: 'B',
  },
  controlMethods: {
    code: 'F-TX-02',
    kind: 'set',
    values: CONTROL_METHODS,
    by: ['competent-authority', 'counsellor'],
    evidence: 'EV-07',
    dataClass: 'B',
  },
  traffickerRelation: {
    code: 'F-TX-03',
    kind: 'enum',
    values: ['family', 'partner', 'acquaintance', 'stranger'],
    by: ['counsellor'],
    evidence: 'EV-01',
    dataClass: 'B',
  },
  /** list {country, region, stage} */
  traffickingPlaces: { code: 'F-TX-04', kind: 'places', by: ['competent-authority', 'counsellor'], evidence: 'EV-07', dataClass: 'B' },
  organisedNetwork: { code: 'F-TX-05', kind: 'tri', by: ['competent-authority', 'counsellor'], evidence: 'EV-01', dataClass: 'B' },
  /** or their contacts */
  traffickersAtDestination: { code: 'F-TX-06', kind: 'tri', by: ['competent-authority', 'counsellor'], evidence: 'EV-01', dataClass: 'B' },
  /** know home, family, school, phone */
  traffickersCanLocate: { code: 'F-TX-07', kind: 'tri', by: ['counsellor'], evidence: 'EV-01', dataClass: 'B' },
  /** claimed by traffickers or lenders tied to them */
  debtOutstanding: { code: 'F-TX-08', kind: 'tri', by: ['counsellor'], evidence: 'EV-01', dataClass: 'B' },
  /** person or relatives, last 24 months */
  threatsReceived: { code: 'F-TX-09', kind: 'tri', by: ['counsellor', 'competent-authority'], evidence: 'EV-01', dataClass: 'B' },
  /** statement against traffickers */
  gaveInformation: { code: 'F-TX-10', kind: 'tri', by: ['competent-authority', 'lawyer'], evidence: 'EV-01', dataClass: 'B' },
  retrafficked: { code: 'F-TX-11', kind: 'tri', by: ['competent-authority', 'counsellor'], evidence: 'EV-01', dataClass: 'B' },
  recruitedInReturnRegion: { code: 'F-TX-12', kind: 'tri', by: ['system'], dataClass: 'B' },
  /** an oath or ritual the person still fears */
  boundByOath: { code: 'F-TX-13', kind: 'tri', by: ['counsellor'], evidence: 'EV-01', dataClass: 'B' },
  /** derived by the review from traffickingPlaces */
  exploitedAtDestination: { code: 'F-TX-14', kind: 'tri', by: ['system'], evidence: 'EV-07', dataClass: 'B' },
  // family and social
  /** recruiting, selling, profiting */
  familyInvolved: { code: 'F-FS-01', kind: 'tri', by: ['counsellor', 'competent-authority'], evidence: 'EV-01', dataClass: 'B' },
  familySupport: {
    code: 'F-FS-02',
    kind: 'enum',
    values: ['supportive', 'neutral', 'hostile', 'none'],
    by: ['counsellor', 'partner'],
    evidence: 'EV-04',
    dataClass: 'B',
  },
  honourViolenceRisk: { code: 'F-FS-03', kind: 'tri', by: ['counsellor'], evidence: 'EV-01', dataClass: 'B' },
  partnerViolenceRisk: { code: 'F-FS-04', kind: 'tri', by: ['counsellor'], evidence: 'EV-01', dataClass: 'B' },
  ostracismRisk: { code: 'F-FS-05', kind: 'tri', by: ['counsellor', 'partner'], evidence: 'EV-01', dataClass: 'B' },
  /** children travelling along */
  dependentChildren: { code: 'F-FS-06', kind: 'tri', by: ['system'], dataClass: 'C' },
  loneParent: { code: 'F-FS-07', kind: 'tri', by: ['counsellor'], dataClass: 'C' },
  /** partner, child, close dependant stays */
  familyInHostCountry: { code: 'F-FS-08', kind: 'tri', by: ['officer', 'lawyer'], evidence: 'EV-14', dataClass: 'C' },
  soleCarerInHost: { code: 'F-FS-09', kind: 'tri', by: ['officer', 'lawyer'], evidence: 'EV-14', dataClass: 'C' },
  /** any safe relative, friend, community */
  networkAtDestination: { code: 'F-FS-10', kind: 'tri', by: ['counsellor', 'partner'], evidence: 'EV-01', dataClass: 'C' },
  yearsAway: { code: 'F-FS-11', kind: 'integer', by: ['officer'], dataClass: 'D' },
  /** mother of a baby under 6 months, or cohabiting husband of such a mother or of a pregnant woman */
  newParent: { code: 'F-FS-12', kind: 'tri', by: ['officer', 'lawyer'], evidence: 'EV-14', dataClass: 'B' },
  // health
  travelFitness: {
    code: 'F-HE-01',
    kind: 'enum',
    values: ['fit', 'fit-with-conditions', 'unfit', 'not-assessed'],
    by: ['physician'],
    evidence: 'EV-17',
    dataClass: 'B',
  },
  /** without treatment: rapid irreversible decline, intense suffering, much shorter life, or a rapid, significant and permanent increase in pain */
  seriousIllness: { code: 'F-HE-02', kind: 'tri', by: ['physician'], evidence: 'EV-16', dataClass: 'B' },
  /** medical treatment or medicine; counselling alone is no */
  treatmentOngoing: { code: 'F-HE-03', kind: 'tri', by: ['physician'], evidence: 'EV-16', dataClass: 'B' },
  /** exists, and this person can reach and afford it */
  treatmentAccessible: { code: 'F-HE-04', kind: 'tri', by: ['physician', 'partner'], evidence: 'EV-23', dataClass: 'B' },
  mentalHealthCondition: { code: 'F-HE-05', kind: 'tri', by: ['physician'], evidence: 'EV-16', dataClass: 'B' },
  selfHarmRisk: { code: 'F-HE-06', kind: 'tri', by: ['physician'], evidence: 'EV-16', dataClass: 'B' },
  substanceDependence: { code: 'F-HE-07', kind: 'tri', by: ['physician'], evidence: 'EV-16', dataClass: 'B' },
  /** `late` from week 28, counted on the last day of travel; `recent-birth` for 8 weeks */
  pregnancy: {
    code: 'F-HE-08',
    kind: 'enum',
    values: ['no', 'early', 'late', 'recent-birth'],
    by: ['physician', 'person'],
    evidence: 'EV-16',
    dataClass: 'B',
  },
  disability: { code: 'F-HE-09', kind: 'tri', by: ['physician', 'person'], evidence: 'EV-16', dataClass: 'B' },
  /** capacity for this decision, supported if needed; presumed, a doubt is answered by EV-32 */
  canDecide: { code: 'F-HE-10', kind: 'tri', by: ['counsellor', 'physician'], evidence: 'EV-13', dataClass: 'B' },
  // child
  childSituation: {
    code: 'F-CH-01',
    kind: 'enum',
    values: ['not-a-child', 'with-parent', 'separated', 'unaccompanied'],
    by: ['officer', 'guardian'],
    evidence: 'EV-28',
    dataClass: 'C',
  },
  guardianAppointed: { code: 'F-CH-02', kind: 'tri', by: ['guardian'], evidence: 'EV-19', dataClass: 'C' },
  bestInterestsOutcome: {
    code: 'F-CH-03',
    kind: 'enum',
    values: ['none', 'pending', 'for-return', 'against-return'],
    by: ['guardian', 'competent-authority'],
    evidence: 'EV-18',
    dataClass: 'B',
  },
  childHeard: { code: 'F-CH-04', kind: 'tri', by: ['guardian'], evidence: 'EV-21', dataClass: 'C' },
  familyTraced: { code: 'F-CH-05', kind: 'tri', by: ['guardian', 'partner'], evidence: 'EV-04', dataClass: 'B' },
  familyAssessment: {
    code: 'F-CH-06',
    kind: 'enum',
    values: ['none', 'pending', 'positive', 'negative'],
    by: ['partner'],
    evidence: 'EV-04',
    dataClass: 'B',
  },
  careArrangement: {
    code: 'F-CH-07',
    kind: 'enum',
    values: ['none', 'proposed', 'confirmed'],
    by: ['partner'],
    evidence: 'EV-20',
    dataClass: 'B',
  },
  receivingGuardian: { code: 'F-CH-08', kind: 'tri', by: ['partner'], evidence: 'EV-20', dataClass: 'C' },
  /** the return decision itself weighed each child's best interests and family life */
  decisionWeighedChild: { code: 'F-CH-09', kind: 'tri', by: ['officer', 'lawyer', 'guardian'], evidence: 'EV-10', dataClass: 'C' },
  /** reception at the destination was verified before the return decision */
  receptionVerifiedFirst: { code: 'F-CH-10', kind: 'tri', by: ['officer', 'lawyer', 'guardian'], evidence: 'EV-10', dataClass: 'C' },
  // legal and proceedings
  asylumStatus: {
    code: 'F-LP-01',
    kind: 'enum',
    values: ['none', 'wishes-to-claim', 'pending', 'appeal-pending', 'refused-final', 'protected'],
    by: ['lawyer', 'competent-authority'],
    evidence: 'EV-09',
    dataClass: 'B',
  },
  returnDecision: {
    code: 'F-LP-02',
    kind: 'enum',
    values: ['none', 'issued', 'enforceable', 'suspended', 'annulled'],
    by: ['officer'],
    evidence: 'EV-10',
    dataClass: 'C',
  },
  appealStatus: {
    code: 'F-LP-03',
    kind: 'enum',
    values: ['none', 'time-limit-running', 'pending', 'exhausted'],
    by: ['lawyer'],
    evidence: 'EV-10',
    dataClass: 'C',
  },
  interimMeasure: { code: 'F-LP-04', kind: 'tri', by: ['lawyer'], evidence: 'EV-10', dataClass: 'C' },
  reflectionStatus: {
    code: 'F-LP-05',
    kind: 'enum',
    values: ['not-offered', 'running', 'ended', 'waived'],
    by: ['competent-authority', 'counsellor'],
    evidence: 'EV-08',
    dataClass: 'C',
  },
  residenceOption: {
    code: 'F-LP-06',
    kind: 'enum',
    values: ['none', 'not-examined', 'pending', 'available'],
    by: ['officer', 'lawyer'],
    evidence: 'EV-14',
    dataClass: 'C',
  },
  /** `owed`: credible complaint, no investigation yet */
  proceedings: {
    code: 'F-LP-07',
    kind: 'enum',
    values: ['none', 'owed', 'investigation', 'trial', 'concluded'],
    by: ['competent-authority', 'lawyer'],
    evidence: 'EV-11',
    dataClass: 'B',
  },
  presenceNeeded: { code: 'F-LP-08', kind: 'tri', by: ['competent-authority', 'lawyer'], evidence: 'EV-25', dataClass: 'C' },
  witnessProtection: {
    code: 'F-LP-09',
    kind: 'enum',
    values: ['not-needed', 'in-place', 'needed'],
    by: ['competent-authority'],
    evidence: 'EV-01',
    dataClass: 'B',
  },
  /** `none-available`: advised that no route exists */
  remedyStatus: {
    code: 'F-LP-10',
    kind: 'enum',
    values: ['not-informed', 'undecided', 'claim-pending', 'continues-from-abroad', 'concluded', 'waived', 'none-available'],
    by: ['lawyer'],
    evidence: 'EV-27',
    dataClass: 'C',
  },
  legalAidGiven: { code: 'F-LP-11', kind: 'tri', by: ['lawyer'], evidence: 'EV-11', dataClass: 'C' },
  /** prostitution, illegal exit, same-sex acts, adultery, documents, desertion, apostasy … */
  criminalisationRisk: { code: 'F-LP-12', kind: 'tri', by: ['lawyer'], evidence: 'EV-05', dataClass: 'B' },
  /** charge, conviction or fine here for compelled acts */
  compelledOffences: { code: 'F-LP-13', kind: 'tri', by: ['lawyer'], evidence: 'EV-11', dataClass: 'B' },
  entryBan: { code: 'F-LP-14', kind: 'tri', by: ['officer'], evidence: 'EV-11', dataClass: 'C' },
  /** also if required to stay at a border site or in a transit zone */
  detained: { code: 'F-LP-15', kind: 'tri', by: ['officer'], dataClass: 'C' },
  /** the destination has accepted, for this person and in writing, to take over the open claim */
  responsibleStateTransfer: { code: 'F-LP-16', kind: 'tri', by: ['officer', 'lawyer'], evidence: 'EV-09', dataClass: 'C' },
  /** derived by the review: the destination, and the returning State if known, share the EU rules on responsibility for asylum claims */
  euAsylumRules: { code: 'F-LP-17', kind: 'tri', by: ['system'], dataClass: 'C' },
  // consent and voluntariness
  returnBasis: {
    code: 'F-CO-01',
    kind: 'enum',
    values: ['voluntary', 'assisted-voluntary', 'forced'],
    by: ['officer'],
    evidence: 'EV-12',
    dataClass: 'C',
  },
  consentStatus: {
    code: 'F-CO-02',
    kind: 'enum',
    values: ['not-asked', 'given', 'refused', 'withdrawn'],
    by: ['counsellor', 'person'],
    evidence: 'EV-12',
    dataClass: 'C',
  },
  /** own language or interpreter */
  consentUnderstood: { code: 'F-CO-03', kind: 'tri', by: ['counsellor'], evidence: 'EV-12', dataClass: 'C' },
  independentCounselling: { code: 'F-CO-04', kind: 'tri', by: ['counsellor'], evidence: 'EV-13', dataClass: 'C' },
  /** T-13 met */
  timeToDecide: { code: 'F-CO-05', kind: 'tri', by: ['system'], evidence: 'EV-12', dataClass: 'D' },
  coercionSigns: { code: 'F-CO-06', kind: 'tri', by: ['counsellor'], evidence: 'EV-13', dataClass: 'B' },
  disclosureOpportunity: { code: 'F-CO-07', kind: 'tri', by: ['counsellor'], evidence: 'EV-13', dataClass: 'C' },
  shareWithPartner: { code: 'F-CO-08', kind: 'tri', by: ['person'], evidence: 'EV-30', dataClass: 'C' },
  shareWithOriginAuthorities: { code: 'F-CO-09', kind: 'tri', by: ['person'], evidence: 'EV-30', dataClass: 'C' },
  monitoringChoice: {
    code: 'F-CO-10',
    kind: 'enum',
    values: ['accepted', 'declined', 'not-asked'],
    by: ['person'],
    evidence: 'EV-30',
    dataClass: 'C',
  },
  // documents and travel
  travelDocument: {
    code: 'F-DT-01',
    kind: 'enum',
    values: ['valid', 'emergency', 'none'],
    by: ['officer'],
    evidence: 'EV-28',
    dataClass: 'C',
  },
  /** any sign of trafficking, removal or detention */
  documentMarking: { code: 'F-DT-02', kind: 'tri', by: ['officer'], evidence: 'EV-28', dataClass: 'C' },
  /** that the person applied for asylum is more than identity, even after a refusal */
  disclosureToOrigin: {
    code: 'F-DT-03',
    kind: 'enum',
    values: ['none', 'identity-only', 'with-consent', 'without-consent'],
    by: ['officer'],
    evidence: 'EV-29',
    dataClass: 'B',
  },
  /** list ISO 3166-1 */
  transitCountries: { code: 'F-DT-05', kind: 'countries', by: ['officer'], evidence: 'EV-22', dataClass: 'C' },
  transitConcern: { code: 'F-DT-06', kind: 'tri', by: ['officer', 'counsellor'], evidence: 'EV-22', dataClass: 'C' },
  escortType: {
    code: 'F-DT-07',
    kind: 'enum',
    values: ['none', 'social', 'medical', 'enforcement'],
    by: ['officer'],
    evidence: 'EV-22',
    dataClass: 'C',
  },
  /** named partner person meets, at arrival */
  arrivalMet: { code: 'F-DT-08', kind: 'tri', by: ['partner'], evidence: 'EV-22', dataClass: 'C' },
  // destination
  /** ISO 3166-1 */
  destinationCountry: { code: 'F-DE-01', kind: 'country', by: ['officer'], dataClass: 'C' },
  /** ISO 3166-2 */
  destinationRegion: { code: 'F-DE-02', kind: 'region', by: ['officer'], dataClass: 'C' },
  /** another safe and reasonable region */
  relocationViable: { code: 'F-DE-03', kind: 'tri', by: ['counsellor', 'partner'], evidence: 'EV-06', dataClass: 'C' },
  // protection
  assessmentStatus: {
    code: 'F-PR-01',
    kind: 'enum',
    values: ['none', 'done', 'outdated'],
    by: ['counsellor', 'competent-authority'],
    evidence: 'EV-01',
    dataClass: 'C',
  },
  /** substantial grounds for a real risk to the person or to a child travelling along */
  realRiskOfHarm: { code: 'F-PR-02', kind: 'tri', by: ['competent-authority', 'lawyer'], evidence: 'EV-01', dataClass: 'B' },
  /** able and willing, in practice, for this person */
  stateProtection: { code: 'F-PR-03', kind: 'tri', by: ['competent-authority', 'counsellor'], evidence: 'EV-03', dataClass: 'C' },
  lgbti: { code: 'F-PR-04', kind: 'disclosure', by: ['person'], evidence: 'EV-24', dataClass: 'B' },
  /** ethnic, religious, caste … */
  minorityAtRisk: { code: 'F-PR-05', kind: 'disclosure', by: ['person'], evidence: 'EV-24', dataClass: 'B' },
  alternativesReviewed: { code: 'F-PR-06', kind: 'tri', by: ['officer', 'lawyer'], evidence: 'EV-14', dataClass: 'C' },
  /** yes if F-PR-04 or F-PR-05 is yes (only this leaves `intake`) */
  exposedGroup: { code: 'F-PR-07', kind: 'disclosure', by: ['system'], dataClass: 'B' },
  /** the assessment covers detention at the destination and onward removal to the country of origin */
  onwardRiskAssessed: { code: 'F-PR-08', kind: 'tri', by: ['competent-authority', 'lawyer'], evidence: 'EV-01', dataClass: 'C' },
  // economic situation
  /** own, safe, for at least 6 months */
  safeHousing: { code: 'F-EC-01', kind: 'tri', by: ['counsellor', 'partner'], evidence: 'EV-04', dataClass: 'C' },
  incomePlan: { code: 'F-EC-02', kind: 'tri', by: ['counsellor', 'partner'], dataClass: 'C' },
  otherDebts: { code: 'F-EC-03', kind: 'tri', by: ['counsellor'], dataClass: 'C' },
  /** HTCDS levels */
  education: { code: 'F-EC-04', kind: 'text', values: EDUCATION_LEVELS, by: ['counsellor'], dataClass: 'D' },
} as const satisfies Record<string, FactDeclaration>;

/**
 * Whose findings an account may enter (docs/concepts/data-protection.md, docs/reference/generated/codes.md#facts, column By). An officer
 * enters what others established, with their evidence.
 */
export const ENTERS_FINDINGS_OF: Readonly<Partial<Record<Role, readonly FactAuthor[] | 'all'>>> = {
  officer: 'all',
  'senior-officer': 'all',
  identifier: ['competent-authority'],
  representative: ['lawyer', 'person'],
  guardian: ['guardian'],
  counsellor: ['counsellor', 'person'],
};

/** T-13: days between full information (advice and counselling) and consent. */
export const T_13_DAYS = 7;

export type FactName = keyof typeof FACTS;
export const FACT_NAMES = Object.keys(FACTS) as FactName[];

export type Tri = 'yes' | 'no' | 'unknown';
/** One stage of the trafficking, coded: country ISO 3166-1 (`unknown`: there is a place that nobody has located), region ISO 3166-2. */
export interface TraffickingPlace {
  readonly country: string;
  readonly region?: string;
  readonly stage: 'recruitment' | 'transit' | 'exploitation';
}
export type FactValue = string | number | readonly string[] | readonly TraffickingPlace[];
/** Coded facts under a case reference; a name that is absent is unknown. */
export type Facts = Readonly<Partial<Record<FactName, FactValue>>>;

/** Facts that stay in intake: other services learn only `exposedGroup` (docs/reference/generated/codes.md#facts, F-PR-07). */
export const FACTS_KEPT_IN_INTAKE = ['lgbti', 'minorityAtRisk'] as const satisfies readonly FactName[];

/** Facts that others see of a person, or know from outside: with them a trafficker who looks for somebody begins. */
const OUTWARD_FACTS: readonly FactName[] = ['ageBand', 'stateless', 'dependentChildren', 'loneParent', 'childSituation'];

/**
 * What may stay of a case whose person was erased and whom few others are like (docs/concepts/data-protection.md): how the procedure stood.
 * Nothing special or security-sensitive, nothing to be recognised by, no list and no place.
 */
export const FACTS_LEFT_UNLINKED: readonly FactName[] = FACT_NAMES.filter((name) => {
  const { dataClass, kind } = FACTS[name];
  return dataClass !== 'B' && (kind === 'tri' || kind === 'enum') && !OUTWARD_FACTS.includes(name);
});

/** Values that wait for somebody's act (docs/concepts/risk-review.md#safeguards, standing `pending`). */
export const PENDING_VALUES: Readonly<Partial<Record<FactName, readonly string[]>>> = {
  identificationStatus: ['not-started', 'indicators-noted', 'reasonable-grounds'],
  identificationChallenge: ['review-pending', 'court-pending'],
  reflectionStatus: ['not-offered', 'running'],
  asylumStatus: ['wishes-to-claim', 'pending', 'appeal-pending'],
  appealStatus: ['time-limit-running', 'pending'],
  returnDecision: ['none', 'issued', 'suspended'],
  interimMeasure: ['yes'],
  residenceOption: ['not-examined', 'pending'],
  proceedings: ['owed', 'investigation', 'trial'],
  witnessProtection: ['needed'],
  remedyStatus: ['not-informed', 'undecided', 'claim-pending'],
  bestInterestsOutcome: ['none', 'pending'],
  familyAssessment: ['none', 'pending'],
  careArrangement: ['none', 'proposed'],
  assessmentStatus: ['none', 'outdated'],
  travelFitness: ['unfit', 'not-assessed'],
  travelDocument: ['none'],
  consentStatus: ['not-asked'],
  monitoringChoice: ['not-asked'],
  guardianAppointed: ['no'],
  childHeard: ['no'],
  familyTraced: ['no'],
  receivingGuardian: ['no'],
  legalAidGiven: ['no'],
  alternativesReviewed: ['no'],
  disclosureOpportunity: ['no'],
  independentCounselling: ['no'],
  consentUnderstood: ['no'],
  timeToDecide: ['no'],
  arrivalMet: ['no'],
  onwardRiskAssessed: ['no'],
};

/**
 * See docs/concepts/evidence.md: an adverse finding sets the matching fact. Only where one value follows, and always to the worrying side.
 */
export const ADVERSE_SETS: Readonly<Partial<Record<EvidenceKind, readonly [FactName, string]>>> = {
  'EV-01': ['realRiskOfHarm', 'yes'],
  'EV-03': ['stateProtection', 'no'],
  'EV-04': ['familyAssessment', 'negative'],
  'EV-05': ['criminalisationRisk', 'yes'],
  'EV-12': ['consentStatus', 'refused'],
  'EV-14': ['residenceOption', 'available'],
  'EV-15': ['familyInHostCountry', 'yes'],
  'EV-17': ['travelFitness', 'unfit'],
  'EV-18': ['bestInterestsOutcome', 'against-return'],
  'EV-20': ['careArrangement', 'none'],
  'EV-22': ['transitConcern', 'yes'],
  'EV-23': ['treatmentAccessible', 'no'],
  'EV-25': ['presenceNeeded', 'yes'],
  'EV-26': ['witnessProtection', 'needed'],
  'EV-32': ['canDecide', 'no'],
  'EV-33': ['compelledOffences', 'yes'],
  'EV-35': ['travelFitness', 'unfit'],
};

/** The age bands (F-ID-04) of a child. */
export const UNDER_18: readonly string[] = ['0-11', '12-15', '16-17', 'under-18'];
