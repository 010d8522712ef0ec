import type { FactName, Facts } from '@safeguard/contracts';

/** Consents: docs/concepts/consent.md; the newest word per person and code counts. */
export const CONSENT_CODES = ['CN-01', 'CN-02', 'CN-03', 'CN-04', 'CN-05', 'CN-06', 'CN-07'] as const;
export type ConsentCode = (typeof CONSENT_CODES)[number];

const GIVEN: Readonly<Partial<Record<ConsentCode, readonly [Facts, Facts]>>> = {
  'CN-01': [{ consentStatus: 'given' }, { consentStatus: 'withdrawn' }],
  'CN-02': [{ shareWithPartner: 'yes' }, { shareWithPartner: 'no' }],
  'CN-03': [{ shareWithOriginAuthorities: 'yes' }, { shareWithOriginAuthorities: 'no' }],
  'CN-05': [{ monitoringChoice: 'accepted' }, { monitoringChoice: 'declined' }],
};

/** What a consent of the principal says about the return; a withdrawn one opens its safeguard at once. */
export function consentFacts(code: ConsentCode, given: boolean): Facts {
  return GIVEN[code]?.[given ? 0 : 1] ?? {};
}

const NOES: readonly Facts[] = [{ consentStatus: 'refused' }, ...Object.values(GIVEN).map(([, no]) => no)];

/** Whether this fact says that she does not agree to something. */
export const isNo = (name: FactName, value: unknown): boolean => NOES.some((no) => name in no && no[name] === value);

/** Why a word counts otherwise than it reads. */
export const CONSENT_NOTES = ['for-another-country', 'needs-guardian', 'of-former-entry'] as const;
export type ConsentNote = (typeof CONSENT_NOTES)[number];
