import type { ServiceCode } from '@safeguard/contracts';

/**
 * The partner data that is exchanged with other directories: identity, areas served and services. Vetting and declarations are left out,
 * because a file cannot vet anyone. Competences are left out, because a public list would endanger people. So are the addresses and towns
 * of shelters.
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

/** The names under which our own data appears in an Open Referral HSDS 3 document. */
export const HSDS = {
  version: '3.0',
  /** `identifier_scheme` of an organisation id, and `taxonomy` of the terms below. */
  scheme: 'return-safeguard',
  countryScheme: 'ISO 3166-1',
  regionScheme: 'ISO 3166-2',
  /** Taxonomy terms on a service, besides `SV-xx`, whose value is the capacity. */
  gender: 'gender',
  mixed: 'mixed-shelter',
  excludes: 'excludes',
} as const;
