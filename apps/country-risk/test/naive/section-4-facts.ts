import type { CodedPerson } from '@safeguard/contracts';
import type { NaiveCase } from './naive-case.js';
import { linkToDestination } from './section-4-destination.js';
import { matters, stands } from './section-4-evidence.js';

/** See docs/reference/generated/codes.md#facts: without that evidence a reassuring value reads unknown. Facts not listed need none. */
const EVIDENCE_OF = {
  'EV-01':
    'organisedNetwork traffickersAtDestination traffickersCanLocate debtOutstanding threatsReceived gaveInformation retrafficked boundByOath ' +
    'familyInvolved honourViolenceRisk partnerViolenceRisk ostracismRisk networkAtDestination witnessProtection assessmentStatus realRiskOfHarm ' +
    'onwardRiskAssessed',
  'EV-03': 'stateProtection',
  'EV-04': 'familySupport familyTraced familyAssessment safeHousing',
  'EV-05': 'criminalisationRisk',
  'EV-06': 'relocationViable',
  'EV-07': 'identificationStatus identificationChallenge exploitedAtDestination',
  'EV-08': 'reflectionStatus',
  'EV-09': 'asylumStatus responsibleStateTransfer',
  'EV-10': 'returnDecision appealStatus interimMeasure decisionWeighedChild receptionVerifiedFirst',
  'EV-11': 'proceedings legalAidGiven compelledOffences entryBan',
  'EV-12': 'returnBasis consentStatus consentUnderstood timeToDecide',
  'EV-13': 'canDecide independentCounselling coercionSigns disclosureOpportunity',
  'EV-14': 'familyInHostCountry soleCarerInHost residenceOption alternativesReviewed newParent',
  'EV-16': 'seriousIllness treatmentOngoing mentalHealthCondition selfHarmRisk substanceDependence pregnancy disability',
  'EV-17': 'travelFitness',
  'EV-18': 'bestInterestsOutcome',
  'EV-19': 'guardianAppointed',
  'EV-20': 'careArrangement receivingGuardian',
  'EV-21': 'childHeard',
  'EV-22': 'transitConcern escortType arrivalMet',
  'EV-23': 'treatmentAccessible',
  'EV-25': 'presenceNeeded',
  'EV-27': 'remedyStatus',
  'EV-28': 'destinationAdmission stateless childSituation travelDocument documentMarking ownCountry',
  'EV-29': 'disclosureToOrigin',
  'EV-30': 'shareWithPartner shareWithOriginAuthorities monitoringChoice',
};

/** See docs/concepts/risk-review.md#safeguards: values that wait for somebody's act. */
const PENDING = {
  identificationStatus: 'not-started indicators-noted reasonable-grounds',
  identificationChallenge: 'review-pending court-pending',
  reflectionStatus: 'not-offered running',
  asylumStatus: 'wishes-to-claim pending appeal-pending',
  appealStatus: 'time-limit-running pending',
  returnDecision: 'none issued suspended',
  interimMeasure: 'yes',
  residenceOption: 'not-examined pending',
  proceedings: 'owed investigation trial',
  witnessProtection: 'needed',
  remedyStatus: 'not-informed undecided claim-pending',
  bestInterestsOutcome: 'none pending',
  familyAssessment: 'none pending',
  careArrangement: 'none proposed',
  assessmentStatus: 'none outdated',
  travelFitness: 'unfit not-assessed',
  travelDocument: 'none',
  consentStatus: 'not-asked',
  monitoringChoice: 'not-asked',
};
const PENDING_WHILE_NO =
  'guardianAppointed childHeard familyTraced receivingGuardian legalAidGiven alternativesReviewed disclosureOpportunity ' +
  'independentCounselling consentUnderstood timeToDecide arrivalMet onwardRiskAssessed';

const KIND_OF = new Map(Object.entries(EVIDENCE_OF).flatMap(([kind, names]) => names.split(' ').map((name) => [name, kind])));
const WAITING = new Map<string, string[]>([
  ...Object.entries(PENDING).map(([name, values]): [string, string[]] => [name, values.split(' ')]),
  ...PENDING_WHILE_NO.split(' ').map((name): [string, string[]] => [name, ['no']]),
]);

/** The evidence that a stated value needs; EV-12 is asked for own-wish values only. */
export function evidenceFor(fact: string, value: unknown): string | undefined {
  return fact === 'returnBasis' && value === 'forced' ? undefined : KIND_OF.get(fact);
}

export const waits = (fact: string, value: unknown): boolean => WAITING.get(fact)?.includes(String(value)) === true;

/** An adverse finding sets the matching fact. Where that fact waits for a new act, so does the finding. */
const SET_BY: Readonly<Record<string, readonly [string, string]>> = {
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
export const factSetBy = (kind: string): string | undefined => SET_BY[kind]?.[0];

/** The case with what was found against the principal and those who travel along. */
export function asFound(of: NaiveCase): NaiveCase {
  const facts = { ...of.facts };
  const persons = of.persons.map((person) => ({ ...person }));
  for (const against of of.evidence) {
    const [fact, value] = SET_BY[against.kind] ?? [];
    if (fact === undefined || value === undefined) continue;
    const principal = persons.find(({ role }) => role === 'principal')?.personRef ?? null;
    const isOfOne = fact === 'travelFitness' || fact === 'bestInterestsOutcome';
    // Danger for one who travels is danger for the return; who is unfit, or should stay, is so herself.
    const everybody = persons.length === 0 ? [null] : persons.map(({ personRef }) => personRef);
    const named = (against.persons ?? []).length > 0 ? (against.persons ?? []) : everybody;
    const isAgainstReturn = (isOfOne ? [principal] : named).some(
      (person) => matters(against.kind, person, of) && stands(against, person, of),
    );
    if (isAgainstReturn && facts[fact] !== 'withdrawn') facts[fact] = value;
    if (!isOfOne) continue;
    for (const other of persons) {
      if (other.role === 'accompanying' && stands(against, other.personRef, of)) Object.assign(other, { [fact]: value });
    }
  }
  return { ...of, facts, persons };
}

const CHILD = ['0-11', '12-15', '16-17', 'under-18'];
/** See docs/concepts/families.md, and what a child has of her own: derived over all, least favourable first. */
const LEAST_FIRST = {
  travelFitness: ['unfit', 'not-assessed', 'unknown', 'fit-with-conditions', 'fit'],
  destinationAdmission: ['none', 'unknown', 'temporary-right', 'permanent-right', 'national'],
  bestInterestsOutcome: ['against-return', 'none', 'pending', 'unknown', 'for-return'],
  childHeard: ['no', 'unknown', 'yes'],
  dependentChildren: ['yes', 'unknown', 'no'],
};

function ofAll({ facts, persons }: NaiveCase): Record<string, string | number | undefined> {
  const others = persons.filter(({ role }) => role === 'accompanying');
  if (others.length === 0) return { ...facts };
  const least = (name: keyof typeof LEAST_FIRST, values: unknown[]): string =>
    LEAST_FIRST[name].find((candidate) => values.some((value) => (value ?? 'unknown') === candidate)) ?? 'unknown';
  const children = others.filter(
    ({ ageBand, countsAsChild }) => countsAsChild === 'yes' || CHILD.includes(ageBand) || ageBand === 'unknown',
  );
  const own = (name: string): unknown[] => (facts['isChild'] === 'no' ? [] : [facts[name]]);
  const all = (name: 'travelFitness' | 'destinationAdmission', of: CodedPerson[]): unknown[] => of.map((person) => person[name]);
  const result: Record<string, string | number | undefined> = {
    ...facts,
    travelFitness: least('travelFitness', [facts['travelFitness'], ...all('travelFitness', others)]),
    destinationAdmission: least('destinationAdmission', [facts['destinationAdmission'], ...all('destinationAdmission', others)]),
    dependentChildren: least('dependentChildren', [
      facts['dependentChildren'],
      ...others.map(({ ageBand, countsAsChild }) =>
        countsAsChild === 'yes' || CHILD.includes(ageBand) ? 'yes' : ageBand === 'unknown' ? 'unknown' : 'no',
      ),
    ]),
  };
  if (children.length > 0) {
    result['bestInterestsOutcome'] = least('bestInterestsOutcome', [
      ...own('bestInterestsOutcome'),
      ...children.map((child) => child.bestInterestsOutcome),
    ]);
    if (facts['isChild'] !== 'no') {
      result['childHeard'] = least('childHeard', [...own('childHeard'), ...children.map((child) => child.childHeard)]);
    }
  }
  return result;
}

/** Facts as conditions see them: as found, over all persons, unknown left out, and of a disclosure only that the group is exposed. */
export function factsOf(of: NaiveCase): Record<string, string | number | undefined> {
  const facts = { ...ofAll(asFound(of)), ...linkToDestination(of) };
  if (facts['lgbti'] === 'yes' || facts['minorityAtRisk'] === 'yes') facts['exposedGroup'] = 'yes';
  return Object.fromEntries(Object.entries(facts).filter(([, value]) => value !== 'unknown' && value !== undefined));
}
