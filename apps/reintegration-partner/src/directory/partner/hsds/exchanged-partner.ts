import type { ServiceCode } from '@safeguard/contracts';

/**
 * What of a partner is exchanged with other directories: who it is, where it serves and what it offers. Never exchanged: vetting and
 * declarations (a file vets nobody), competences (a public list of them endangers people), addresses and towns of shelters.
 */
export interface ExchangedPartner {
  readonly partnerId: string;
  readonly organisation: string;
  readonly hasAccount: boolean;
  readonly name: string;
  readonly contactEmail: string | null;
  readonly contactPhone: string | null;
  readonly languages: readonly string[];
  readonly places: readonly ExchangedPlace[];
  readonly services: readonly ExchangedService[];
}

export interface ExchangedPlace {
  readonly placeId: string;
  readonly country: string;
  /** Empty = the whole country. */
  readonly regions: readonly string[];
  readonly label: string;
}

export interface ExchangedService {
  readonly serviceId: string;
  readonly placeId: string;
  readonly code: ServiceCode;
  readonly places: number;
  readonly genders: readonly string[];
  readonly mixed: boolean;
  readonly excludes: readonly string[];
  readonly active: boolean;
}

/** Names under which our own data stand in a document of Open Referral HSDS 3. */
export const HSDS = {
  version: '3.0',
  /** `identifier_scheme` of an organisation id, and `taxonomy` of the terms below. */
  scheme: 'return-safeguard',
  countryScheme: 'ISO 3166-1',
  regionScheme: 'ISO 3166-2',
  /** Terms on a service: `SV-xx` with the capacity as value, and these. */
  gender: 'gender',
  mixed: 'mixed-shelter',
  excludes: 'excludes',
} as const;
