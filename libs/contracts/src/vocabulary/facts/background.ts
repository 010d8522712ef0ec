import { CONTROL_METHODS, EXPLOITATION_TYPES } from '../trafficking.js';
import type { FactDeclaration } from './declaration.js';

/** Facts about the person’s status, the trafficking, and their family. */
export const BACKGROUND_FACTS = {
  // identity and status
  /** `presumed-final` ends the procedure in a State whose law has no decision that confirms victim status. */
  identificationStatus: {
    code: 'F-ID-01',
    kind: 'enum',
    values: ['not-started', 'indicators-noted', 'reasonable-grounds', 'confirmed', 'presumed-final', 'refused'],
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
  /** `under-18` means that no narrower band is known. */
  ageBand: {
    code: 'F-ID-04',
    kind: 'enum',
    values: ['0-11', '12-15', '16-17', 'under-18', '18-20', '21-29', '30-59', '60-plus'],
    by: ['system'],
    dataClass: 'C',
  },
  ageInDoubt: { code: 'F-ID-05', kind: 'tri', by: ['competent-authority', 'guardian'], evidence: 'EV-28', dataClass: 'C' },
  /**
   * Yes if the person is under 18, turned 18 during this procedure less than 6 months ago, or their age is in doubt. Unknown if `ageBand`
   * or `ageInDoubt` is unknown.
   */
  isChild: { code: 'F-ID-06', kind: 'tri', by: ['system'], dataClass: 'C' },
  gender: {
    code: 'F-ID-07',
    kind: 'enum',
    values: ['feminine', 'masculine', 'trans-feminine', 'trans-masculine', 'non-conforming'],
    by: ['person'],
    dataClass: 'B',
  },
  /** ISO 3166-1 codes. */
  nationalities: { code: 'F-ID-08', kind: 'countries', by: ['officer'], evidence: 'EV-28', dataClass: 'C' },
  /** The least secure status among the person and all accompanying children. */
  destinationAdmission: {
    code: 'F-ID-09',
    kind: 'enum',
    values: ['national', 'permanent-right', 'temporary-right', 'none'],
    by: ['officer'],
    evidence: 'EV-28',
    dataClass: 'C',
  },
  stateless: { code: 'F-ID-10', kind: 'tri', by: ['officer', 'lawyer'], evidence: 'EV-28', dataClass: 'C' },
  /** ISO 639 codes. */
  languages: { code: 'F-ID-11', kind: 'languages', by: ['counsellor'], dataClass: 'C' },
  /** The destination is the country of nationality or of former habitual residence. The review reads it as yes for a national. */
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
  /** A list of `{ country, region, stage }`. */
  traffickingPlaces: { code: 'F-TX-04', kind: 'places', by: ['competent-authority', 'counsellor'], evidence: 'EV-07', dataClass: 'B' },
  organisedNetwork: {
    code: 'F-TX-05',
    kind: 'tri',
    by: ['competent-authority', 'counsellor', 'assessor'],
    evidence: 'EV-01',
    dataClass: 'B',
  },
  /** Includes the traffickers' contacts. */
  traffickersAtDestination: {
    code: 'F-TX-06',
    kind: 'tri',
    by: ['competent-authority', 'counsellor', 'assessor'],
    evidence: 'EV-01',
    dataClass: 'B',
  },
  /** The traffickers know the person's home, family, school or phone number. */
  traffickersCanLocate: { code: 'F-TX-07', kind: 'tri', by: ['counsellor', 'assessor'], evidence: 'EV-01', dataClass: 'B' },
  /** A debt claimed by the traffickers or by lenders tied to them. */
  debtOutstanding: { code: 'F-TX-08', kind: 'tri', by: ['counsellor', 'assessor'], evidence: 'EV-01', dataClass: 'B' },
  /** Threats against the person or relatives in the last 24 months. */
  threatsReceived: {
    code: 'F-TX-09',
    kind: 'tri',
    by: ['counsellor', 'competent-authority', 'assessor'],
    evidence: 'EV-01',
    dataClass: 'B',
  },
  /** The person made a statement against the traffickers. */
  gaveInformation: { code: 'F-TX-10', kind: 'tri', by: ['competent-authority', 'lawyer', 'assessor'], evidence: 'EV-01', dataClass: 'B' },
  retrafficked: { code: 'F-TX-11', kind: 'tri', by: ['competent-authority', 'counsellor', 'assessor'], evidence: 'EV-01', dataClass: 'B' },
  recruitedInReturnRegion: { code: 'F-TX-12', kind: 'tri', by: ['system'], dataClass: 'B' },
  /** An oath or ritual that the person still fears. */
  boundByOath: { code: 'F-TX-13', kind: 'tri', by: ['counsellor', 'assessor'], evidence: 'EV-01', dataClass: 'B' },
  /** The review derives this from `traffickingPlaces`. */
  exploitedAtDestination: { code: 'F-TX-14', kind: 'tri', by: ['system'], evidence: 'EV-07', dataClass: 'B' },
  // family and social
  /** The family recruited or sold the person, or profited. */
  familyInvolved: {
    code: 'F-FS-01',
    kind: 'tri',
    by: ['counsellor', 'competent-authority', 'assessor'],
    evidence: 'EV-01',
    dataClass: 'B',
  },
  familySupport: {
    code: 'F-FS-02',
    kind: 'enum',
    values: ['supportive', 'neutral', 'hostile', 'none'],
    by: ['counsellor', 'partner', 'assessor'],
    evidence: 'EV-04',
    dataClass: 'B',
  },
  honourViolenceRisk: { code: 'F-FS-03', kind: 'tri', by: ['counsellor', 'assessor'], evidence: 'EV-01', dataClass: 'B' },
  partnerViolenceRisk: { code: 'F-FS-04', kind: 'tri', by: ['counsellor', 'assessor'], evidence: 'EV-01', dataClass: 'B' },
  ostracismRisk: { code: 'F-FS-05', kind: 'tri', by: ['counsellor', 'partner', 'assessor'], evidence: 'EV-01', dataClass: 'B' },
  /** Children accompany the person. */
  dependentChildren: { code: 'F-FS-06', kind: 'tri', by: ['system'], dataClass: 'C' },
  loneParent: { code: 'F-FS-07', kind: 'tri', by: ['counsellor'], dataClass: 'C' },
  /** A partner, child or close dependant stays behind. */
  familyInHostCountry: { code: 'F-FS-08', kind: 'tri', by: ['officer', 'lawyer'], evidence: 'EV-14', dataClass: 'C' },
  soleCarerInHost: { code: 'F-FS-09', kind: 'tri', by: ['officer', 'lawyer'], evidence: 'EV-14', dataClass: 'C' },
  /** The person has a safe relative, friend or community at the destination. */
  networkAtDestination: { code: 'F-FS-10', kind: 'tri', by: ['counsellor', 'partner', 'assessor'], evidence: 'EV-01', dataClass: 'C' },
  yearsAway: { code: 'F-FS-11', kind: 'integer', by: ['officer'], dataClass: 'D' },
  /** The mother of a baby under 6 months, or the cohabiting husband of such a mother or of a pregnant woman. */
  newParent: { code: 'F-FS-12', kind: 'tri', by: ['officer', 'lawyer'], evidence: 'EV-14', dataClass: 'B' },
} as const satisfies Record<string, FactDeclaration>;
