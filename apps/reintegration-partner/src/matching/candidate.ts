import type { OrganisationCalendar, ServiceCode } from '@safeguard/contracts';
import type { FreeDays } from './free-days.js';

/** Groups a service may say it cannot take. */
export const EXCLUDABLE_GROUPS = ['families', 'disability'] as const;

/** Whom a service takes. */
export interface Admission {
  /** Genders it is open to; empty = all. */
  readonly genders: readonly string[];
  /** Shelter shared by women and men: only with agreement, which nobody has given yet at matching. */
  readonly mixed: boolean;
  /** Groups it cannot take; empty = it takes them. */
  readonly excludes: readonly string[];
}

/** One service a partner offers at one of its places. */
export interface OfferedService extends Admission {
  readonly serviceId: string;
  /** Usual number of a day. */
  readonly places: number;
  readonly free: FreeDays;
}

/** How a partner stands: what decides whether it may be offered anything at all (docs/concepts/support.md#matching). */
export interface PartnerStanding {
  readonly status: 'invited' | 'vetted' | 'suspended';
  readonly vettingExpiresOn: string | null;
  readonly registrationExpiresOn: string | null;
  readonly codeOfConductOn: string | null;
  readonly dataProtectionUntil: string | null;
  readonly conflicts: readonly string[];
  readonly conflictDeclaredOn: string | null;
}

/** A partner at one of its places. */
export interface Candidate extends PartnerStanding {
  readonly partnerId: string;
  readonly organisation: string;
  readonly placeId: string;
  readonly country: string;
  /** ISO 3166-2 regions it serves from there; empty = the whole country. */
  readonly regions: readonly string[];
  /** Gazetteer ids of the towns and districts where it receives people. */
  readonly premises: readonly string[];
  /** Another one whenever it may house people where it did not before. */
  readonly siteId: string;
  readonly languages: readonly string[];
  readonly interpreterPaid: boolean;
  readonly childCapable: boolean;
  /** Declared competences: `lgbti`, `minority`. */
  readonly competences: readonly string[];
  readonly specialisations: readonly string[];
  /** 0 to 1, from past outcomes; null = no record yet. */
  readonly outcomeScore: number | null;
  /** Usual hours to an answer; null = not known. */
  readonly answerHours: number | null;
  /** When it works; null = it has said nothing. */
  readonly calendar: OrganisationCalendar | null;
  /** When it last took a case; '' = never, the longest idle of all. */
  readonly lastTakenAt: string;
  readonly services: ReadonlyMap<ServiceCode, OfferedService>;
  /** Services that take nobody new, and keep what they promised. */
  readonly closed: readonly (Admission & { readonly code: ServiceCode })[];
}
