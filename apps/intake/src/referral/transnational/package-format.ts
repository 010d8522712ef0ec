import type { AgeGroup, ClaimRoute, ClaimState, ReferralExploitationType, ServiceCode, Urgency } from '@safeguard/contracts';

/* Fields with a prefix, and their values, are those of the Human Trafficking Case Data Standard 2.0. */
export const STANDARD_GENDERS = {
  feminine: 'Feminine',
  masculine: 'Masculine',
  'trans-feminine': 'TransgenderFeminine',
  'trans-masculine': 'TransgenderMasculine',
  'non-conforming': 'NonConforming',
} as const;
export const STANDARD_STATUSES = {
  referred: 'PossibleVictimOfTrafficking',
  'reasonable-grounds': 'PossibleVictimOfTrafficking',
  confirmed: 'ActualVictimOfTrafficking',
  refused: 'NotAVictimOfTrafficking',
} as const;

export type Gender = keyof typeof STANDARD_GENDERS;
type Optional<Fields> = { readonly [Name in keyof Fields]?: Fields[Name] | undefined };

/** The content that a recipient reads. Other installations parse it, so fields may be added but never renamed. */
export interface PackageContent {
  readonly con_Consent: true;
  readonly ageGroup: AgeGroup;
  readonly identity?: Optional<{
    prs_FirstName: string;
    prs_SecondName: string;
    fullName: string;
    prs_Birthdate: string;
    prs_Gender: (typeof STANDARD_GENDERS)[Gender];
    prs_Citizenship: readonly string[];
    prs_MobilePhone: string;
    prs_Email: string;
    safeContact: string;
  }>;
  readonly status?: Optional<{
    vic_TraffickingStatus: (typeof STANDARD_STATUSES)[keyof typeof STANDARD_STATUSES];
    vic_TypeOfExploitation: readonly ReferralExploitationType[];
  }>;
  readonly needs?: Optional<{
    prs_PrimaryLanguage: string;
    interpreterNeeded: boolean;
    dependants: number;
    urgency: readonly Urgency[];
    services: readonly ServiceCode[];
  }>;
  readonly claims?: readonly ({
    readonly route: ClaimRoute;
    readonly country: string;
    readonly state: ClaimState;
    readonly currency: string;
  } & Optional<{
    limitationDate: string;
    amountClaimed: number;
    amountAwarded: number;
    amountPaid: number;
  }>)[];
}
