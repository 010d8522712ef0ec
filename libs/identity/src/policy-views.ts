import type { Purpose, Role } from '@safeguard/contracts';

/** With the data protection officer, who answers the person's questions with all there is. */
const AUTHORITY = ['officer', 'senior-officer', 'dpo'] as const;
/** The client's own side sees the whole file; identity is read apart, with a purpose. */
const WHOLE_FILE = [...AUTHORITY, 'representative', 'guardian'] as const;
const CASE = [...WHOLE_FILE, 'monitor'] as const;

/**
 * Parts of a case that not everybody is shown who may read it (docs/concepts/data-protection.md). Whatever is not named here
 * is shown to everybody with `return.read` on the case; of an identity, names and contact to everybody with `return.read-identity`.
 */
export const VIEWS = {
  /** Responsible officer, deputy, team, the authority's file numbers, hints left by an import. */
  'return.own-notes': AUTHORITY,
  /** Age and gender of the other adults of a child's family: for whoever names its parent, and in nobody's copy of their own file. */
  'return.family-adults': ['senior-officer'],
  'return.excluded-places': WHOLE_FILE,
  'return.evidence-document': AUTHORITY,
  /** Documents behind nothing but records that were taken back: a paper that was on the wrong case is about somebody else. */
  'return.files-taken-back': [...AUTHORITY, 'monitor'],
  /** Files are named after people and what they have. */
  'return.file-name': WHOLE_FILE,
  /** Name and number of whoever receives the person at the end of a leg; others read the organisation. Read with a purpose. */
  'journey.receiver': WHOLE_FILE,
  /** Beside a case, which returns share its journey: for whoever changes it for all of them. */
  'journey.returns': ['officer', 'senior-officer'],
  /** Others see the facts that are theirs to establish, and where the return leads. */
  'return.all-facts': CASE,
  'return.review': CASE,
  'return.support': CASE,
  /** Birth, numbers and papers, beside names and contact. */
  'identity.birth-and-papers': WHOLE_FILE,
  /** Where the person is in danger, and why. */
  'identity.places-of-risk': WHOLE_FILE,
  /** By name, whoever issued the evidence. */
  'identity.issuers': WHOLE_FILE,
  /** What the person disclosed of sexual orientation, faith or minority. */
  'identity.disclosures': WHOLE_FILE,
  /** Whoever is not on the return any more, and what was recorded while somebody else was its person. */
  'identity.former-persons': ['officer', 'senior-officer'],
  'timeline.document': WHOLE_FILE,
  /** Free text that may speak of the person. */
  'timeline.reasons': WHOLE_FILE,
  /** Reasons of decisions, objections and what ended them: written for the person concerned and for whoever oversees. */
  'timeline.reasons-of-decisions': CASE,
  /** Why a journey was changed or called off: one text in the file of everybody on it, also of whom another must be kept from. */
  'timeline.reasons-of-journeys': ['officer', 'senior-officer'],
} as const satisfies Record<string, readonly Role[]>;

export type Part = keyof typeof VIEWS;

/** Whether somebody who stands to the case in these roles is shown this part of it. */
export function isShown(part: Part, rolesOnCase: readonly Role[]): boolean {
  return (VIEWS[part] as readonly Role[]).some((role) => rolesOnCase.includes(role));
}

/**
 * For what each role looks at a case. Nobody is asked: it follows from how somebody stands to the case, and is on record with the look.
 * Whoever opens an identity, a file or a letter says it themselves.
 */
export const PURPOSE_OF = {
  officer: 'safeguard-review',
  'senior-officer': 'safeguard-review',
  identifier: 'safeguard-review',
  guardian: 'safeguard-review',
  counsellor: 'support',
  representative: 'legal-claim',
  // Answers what a person asks about the own data.
  dpo: 'legal-claim',
  monitor: 'oversight',
  auditor: 'oversight',
  'partner-coordinator': 'support',
  'partner-caseworker': 'support',
  'partner-liaison': 'support',
} as const satisfies Partial<Record<Role, Purpose>>;

/** Of somebody who stands to the case in these roles. */
export function purposeOf(rolesOnCase: readonly Role[]): Purpose | undefined {
  return (Object.keys(PURPOSE_OF) as (keyof typeof PURPOSE_OF)[])
    .filter((role) => rolesOnCase.includes(role))
    .map((role) => PURPOSE_OF[role])[0];
}

const OFFER = [
  ...['supportRequestId', 'number', 'version', 'state', 'offeredAt', 'answerBy', 'partnerId', 'partnerName', 'country', 'region'],
  ...['plannedWeeks', 'ageBand', 'gender', 'languages', 'services', 'accessibility', 'excludedPlaces', 'funding', 'notes', 'confirmation'],
  ...['provisional', 'paused', 'changes', 'host', 'accompanyingChildren', 'authorityName', 'contactPhone'],
] as const;

/**
 * What a partner is told of a request for support, by moment (docs/concepts/support.md): needs and weeks while it is asked, the planned
 * date once it has confirmed. Name and contact come with `handover.read` alone.
 */
export const PARTNER_SEES = {
  offered: OFFER,
  confirmed: [
    ...OFFER,
    'caseRef',
    'plannedDates',
    'scheduledArrivalAt',
    'hasLeft',
    'arrivalCalledOff',
    'travelSuspended',
    'arrivalHour',
    'bookedArrival',
    'dependants',
    'toGuardian',
    'treatmentNeeds',
  ],
} as const satisfies Record<string, readonly string[]>;

export function toldToPartner<T extends object>(moment: keyof typeof PARTNER_SEES, view: T): Partial<T> {
  const told: readonly string[] = PARTNER_SEES[moment];
  return Object.fromEntries(Object.entries(view).filter(([field]) => told.includes(field))) as Partial<T>;
}

/** Who is shown the incident marks of a profile. A partner or an authority that knows of one return to a country would know whose harm it is. */
export const SEE_INCIDENTS: readonly Role[] = ['analyst', 'monitor'];
