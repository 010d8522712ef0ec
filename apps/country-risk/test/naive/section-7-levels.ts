import type { Helpers } from './section-4-reading.js';

type Weight = 'grave' | 'major' | 'minor';
/**
 * The factors of docs/reference/generated/rulebook.md#risk-factors. In three-valued logic, `or` takes the higher value and `and` the lower.
 */
export const FACTORS: Readonly<Record<string, readonly [Weight, (h: Helpers) => number]>> = {
  'RF-01': ['grave', (h) => h.counted('traffickersAtDestination', 'yes')],
  'RF-02': ['grave', (h) => h.counted('threatsReceived', 'yes')],
  'RF-03': ['grave', (h) => h.counted('familyInvolved', 'yes')],
  'RF-04': ['grave', (h) => h.counted('retrafficked', 'yes')],
  'RF-05': ['grave', (h) => Math.max(h.counted('honourViolenceRisk', 'yes'), h.counted('partnerViolenceRisk', 'yes'))],
  'RF-06': ['grave', (h) => h.counted('criminalisationRisk', 'yes')],
  'RF-07': ['grave', (h) => Math.min(h.counted('isChild', 'yes'), h.counted('childSituation', 'separated', 'unaccompanied'))],
  'RF-08': ['major', (h) => Math.max(h.counted('debtOutstanding', 'yes'), h.counted('boundByOath', 'yes'))],
  'RF-09': ['major', (h) => h.counted('organisedNetwork', 'yes')],
  'RF-10': ['major', (h) => h.counted('gaveInformation', 'yes')],
  'RF-11': ['major', (h) => h.counted('traffickersCanLocate', 'yes')],
  'RF-12': ['major', (h) => h.counted('recruitedInReturnRegion', 'yes')],
  'RF-13': ['major', (h) => h.counted('familySupport', 'hostile', 'none')],
  'RF-14': ['major', (h) => h.counted('ostracismRisk', 'yes')],
  'RF-15': ['major', (h) => Math.max(h.counted('selfHarmRisk', 'yes'), h.counted('seriousIllness', 'yes'))],
  'RF-16': ['major', (h) => h.counted('stateProtection', 'no')],
  'RF-17': ['major', (h) => Math.max(h.counted('exposedGroup', 'yes'), h.counted('disability', 'yes'))],
  'RF-18': ['major', (h) => Math.min(h.counted('isChild', 'yes'), h.counted('childSituation', 'with-parent'))],
  'RF-19': ['minor', (h) => h.counted('mentalHealthCondition', 'yes')],
  'RF-20': ['minor', (h) => Math.max(h.counted('loneParent', 'yes'), h.counted('dependentChildren', 'yes'))],
  'RF-21': ['minor', (h) => h.counted('safeHousing', 'no')],
  'RF-22': ['minor', (h) => h.counted('incomePlan', 'no')],
  'RF-23': ['minor', (h) => h.counted('networkAtDestination', 'no')],
  'RF-24': ['minor', (h) => h.countedOver('yearsAway', 4)],
  'RF-25': ['minor', (h) => h.counted('pregnancy', 'early', 'late', 'recent-birth')],
  'RF-26': ['minor', (h) => h.counted('substanceDependence', 'yes')],
  'RF-27': ['minor', (h) => h.counted('ageBand', '18-20')],
  'RF-28': ['minor', (h) => h.counted('otherDebts', 'yes')],
};

/**
 * An unknown grave factor counts as one major, an unknown major as one minor, and an unknown minor as none. The first matching row wins.
 */
export function individualLevel(counted: Readonly<Record<string, number>>): string {
  let [graves, majors, minors] = [0, 0, 0];
  for (const [code, [weight]] of Object.entries(FACTORS)) {
    const truth = counted[code];
    if (weight === 'grave' && truth === 2) graves += 1;
    if ((weight === 'grave' && truth === 1) || (weight === 'major' && truth === 2)) majors += 1;
    if ((weight === 'major' && truth === 1) || (weight === 'minor' && truth === 2)) minors += 1;
  }
  if (graves >= 2) return 'extreme';
  if (graves === 1 || majors >= 3) return 'high';
  return majors >= 1 || minors >= 3 ? 'moderate' : 'low';
}

const OVERALL: Readonly<Record<string, string>> = {
  //        low      moderate high     extreme  unknown
  low: 'standard standard elevated high high',
  moderate: 'standard elevated high critical critical',
  high: 'elevated high critical critical critical',
  extreme: 'high critical critical critical critical',
};

/** See docs/concepts/risk-review.md#risk-levels. */
export function overallLevel(individual: string, destination: string): string {
  const column = ['low', 'moderate', 'high', 'extreme', 'unknown'].indexOf(destination);
  return OVERALL[individual]?.split(' ')[column] ?? 'no such level';
}
