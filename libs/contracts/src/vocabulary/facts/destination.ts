import { EDUCATION_LEVELS } from '../trafficking.js';
import type { FactDeclaration } from './declaration.js';

/** Facts about the journey, and about protection and livelihood at the destination. */
export const DESTINATION_FACTS = {
  // documents and travel
  travelDocument: {
    code: 'F-DT-01',
    kind: 'enum',
    values: ['valid', 'emergency', 'none'],
    by: ['officer'],
    evidence: 'EV-28',
    dataClass: 'C',
  },
  /** The document shows any sign of trafficking, removal or detention. */
  documentMarking: { code: 'F-DT-02', kind: 'tri', by: ['officer'], evidence: 'EV-28', dataClass: 'C' },
  /** Disclosing an asylum application counts as disclosing more than identity, even after the application was refused. */
  disclosureToOrigin: {
    code: 'F-DT-03',
    kind: 'enum',
    values: ['none', 'identity-only', 'with-consent', 'without-consent'],
    by: ['officer'],
    evidence: 'EV-29',
    dataClass: 'B',
  },
  /** ISO 3166-1 codes. */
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
  /** A named member of the partner's staff meets the person on arrival. */
  arrivalMet: { code: 'F-DT-08', kind: 'tri', by: ['partner'], evidence: 'EV-22', dataClass: 'C' },
  // destination
  /** ISO 3166-1 */
  destinationCountry: { code: 'F-DE-01', kind: 'country', by: ['officer'], dataClass: 'C' },
  /** ISO 3166-2 */
  destinationRegion: { code: 'F-DE-02', kind: 'region', by: ['officer'], dataClass: 'C' },
  /** Another region is safe and reasonable. */
  relocationViable: { code: 'F-DE-03', kind: 'tri', by: ['counsellor', 'partner', 'assessor'], evidence: 'EV-06', dataClass: 'C' },
  // protection
  assessmentStatus: {
    code: 'F-PR-01',
    kind: 'enum',
    values: ['none', 'done', 'outdated'],
    by: ['counsellor', 'competent-authority', 'assessor'],
    evidence: 'EV-01',
    dataClass: 'C',
  },
  /** There are substantial grounds for a real risk to the person or to an accompanying child. */
  realRiskOfHarm: { code: 'F-PR-02', kind: 'tri', by: ['competent-authority', 'lawyer', 'assessor'], evidence: 'EV-01', dataClass: 'B' },
  /** The State is able and willing to protect this person in practice. */
  stateProtection: {
    code: 'F-PR-03',
    kind: 'tri',
    by: ['competent-authority', 'counsellor', 'assessor'],
    evidence: 'EV-03',
    dataClass: 'C',
  },
  lgbti: { code: 'F-PR-04', kind: 'disclosure', by: ['person', 'assessor'], evidence: 'EV-24', dataClass: 'B' },
  /** For example an ethnic, religious or caste minority. */
  minorityAtRisk: { code: 'F-PR-05', kind: 'disclosure', by: ['person', 'assessor'], evidence: 'EV-24', dataClass: 'B' },
  alternativesReviewed: { code: 'F-PR-06', kind: 'tri', by: ['officer', 'lawyer'], evidence: 'EV-14', dataClass: 'C' },
  /** Yes if `lgbti` or `minorityAtRisk` is yes. Only this combined fact leaves intake. */
  exposedGroup: { code: 'F-PR-07', kind: 'disclosure', by: ['system'], dataClass: 'B' },
  /** The assessment covers detention at the destination and onward removal to the country of origin. */
  onwardRiskAssessed: {
    code: 'F-PR-08',
    kind: 'tri',
    by: ['competent-authority', 'lawyer', 'assessor'],
    evidence: 'EV-01',
    dataClass: 'C',
  },
  // economic situation
  /** The person has safe housing of their own for at least 6 months. */
  safeHousing: { code: 'F-EC-01', kind: 'tri', by: ['counsellor', 'partner'], evidence: 'EV-04', dataClass: 'C' },
  incomePlan: { code: 'F-EC-02', kind: 'tri', by: ['counsellor', 'partner'], dataClass: 'C' },
  otherDebts: { code: 'F-EC-03', kind: 'tri', by: ['counsellor'], dataClass: 'C' },
  /** The levels of the Human Trafficking Case Data Standard (HTCDS). */
  education: { code: 'F-EC-04', kind: 'text', values: EDUCATION_LEVELS, by: ['counsellor'], dataClass: 'D' },
} as const satisfies Record<string, FactDeclaration>;
