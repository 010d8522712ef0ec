import {
  ArrayMaxSize,
  ArrayNotEmpty,
  ArrayUnique,
  IsArray,
  IsBoolean,
  IsIn,
  IsInt,
  IsISO8601,
  IsOptional,
  IsString,
  IsUUID,
  Length,
  Matches,
  Min,
} from 'class-validator';
import { CaseMessage, Message } from './message.js';
import { ListOf, Nested } from './nested-fields.js';
import { MAX_RELATED, TravelWindow } from './return.messages.js';
import { StandingAnswer } from './risk-review.messages.js';
import { IsCountryCode, IsDay, IsRegionCode } from './validators.js';
import { DECLINE_REASONS } from './vocabulary/process.js';
import type { DeclineReason } from './vocabulary/process.js';
import { SERVICE_CODES } from './vocabulary/services.js';
import type { ServiceCode } from './vocabulary/services.js';
import { AUTHORITY_CONDITIONS } from './vocabulary/support-conditions.js';
import type { AuthorityCondition } from './vocabulary/support-conditions.js';
import { TRANSFER_GROUNDS } from './vocabulary/transfers.js';
import type { TransferGround } from './vocabulary/transfers.js';

export class RequiredService {
  @IsIn(SERVICE_CODES) code!: ServiceCode;
  /** The names of the facts, or the rule, that require the service. `added` means that the officer added the service. */
  @IsArray() @ArrayMaxSize(20) @Matches(/^[A-Za-z0-9-]{1,60}$/, { each: true }) reasons!: string[];
}

/** What a revision needs at its destination. It is sent for every revision, even if unchanged or empty (docs/concepts/support.md). */
export class SupportRequested extends CaseMessage {
  static readonly type: string = 'support.requested';
  @IsUUID() supportRequestId!: string;
  @IsInt() @Min(1) version!: number;
  @IsUUID() caseRef!: string;
  @IsInt() @Min(1) revision!: number;
  @IsOptional() @IsCountryCode() country!: string | null;
  @IsOptional() @IsRegionCode() region!: string | null;
  @IsOptional() @Nested(TravelWindow) travelWindow!: TravelWindow | null;
  @ListOf(RequiredService, 40) services!: RequiredService[];
  /** The number of partners asked. Zero shows, on the day of submission, that no partner is suitable. */
  @IsInt() @Min(0) partnersAsked!: number;
  /** The request number, shared by all revisions of a return to one country. Absent in messages of earlier versions. */
  @IsOptional() @Matches(/^SR-\d{6,19}$/) number?: string;
  /** Needs are not assessed yet: partners can confirm, but have not been notified. Absent in messages of earlier versions. */
  @IsOptional() @IsBoolean() provisional?: boolean;
}

/** What the authority offered to pay for the case. */
export class FundingTerms {
  @IsString() @Length(1, 160) payer!: string;
  /** ISO 4217. */
  @Matches(/^[A-Z]{3}$/) currency!: string;
  /** The ceiling, in whole units of the currency. */
  @IsInt() @Min(1) most!: number;
  /** Counted from arrival. */
  @IsInt() @Min(1) months!: number;
  @IsInt() @Min(0) paidWithinDays!: number;
}

/** A partner commits to these services for these days and this place. Capacity is reserved in the same transaction. */
export class SupportConfirmed extends CaseMessage {
  static readonly type: string = 'support.confirmed';
  @IsUUID() confirmationId!: string;
  /** Numbers the events of this confirmation. The highest version wins, and a withdrawal that arrives first leaves a tombstone. */
  @IsInt() @Min(1) version!: number;
  @IsUUID() supportRequestId!: string;
  @IsUUID() caseRef!: string;
  @IsInt() @Min(1) revision!: number;
  @IsUUID() partnerId!: string;
  /** The partner's organisation id, for access checks. */
  @IsString() @Length(1, 64) organisation!: string;
  @IsArray() @ArrayNotEmpty() @ArrayUnique() @IsIn(SERVICE_CODES, { each: true }) services!: ServiceCode[];
  /** Arrival days it covers. */
  @IsDay() coversFrom!: string;
  @IsDay() coversTo!: string;
  @IsCountryCode() country!: string;
  @IsOptional() @IsRegionCode() region!: string | null;
  @IsISO8601() validUntil!: string;
  /** The partner provides case management (SV-23) and is therefore the lead partner (docs/concepts/support.md). */
  @IsBoolean() lead!: boolean;
  /** The partner has no account, so its notifications go to the liaisons. Absent in messages of earlier versions. */
  @IsOptional() @IsBoolean() byLiaison?: boolean;
  /**
   * Whether the confirmation is conditional, or is the lead's while other confirmations have conditions about the arrival time. The lead
   * partner must then accept the first arrival time too. Absent in messages of earlier versions.
   */
  @IsOptional() @IsBoolean() conditional?: boolean;
  /** The confirmation's conditions that the authority must meet before departure (G-11). Absent in messages of earlier versions. */
  @IsOptional() @IsArray() @ArrayUnique() @IsIn(AUTHORITY_CONDITIONS, { each: true }) authorityConditions?: AuthorityCondition[];
  /** The arrival time that the partner has accepted. Null if it has accepted none, or no longer does. */
  @IsOptional() @IsISO8601() acceptedArrivalAt?: string | null;
  /**
   * Identifies the accommodation of a housing confirmation. It is the same for the same site, and random so that it reveals no location.
   */
  @IsOptional() @IsUUID() siteId?: string | null;
  /** Absent if the offer had no terms, and in messages of earlier versions. */
  @IsOptional() @Nested(FundingTerms) funding?: FundingTerms;
}

export class SupportDeclined extends CaseMessage {
  static readonly type: string = 'support.declined';
  @IsUUID() supportRequestId!: string;
  @IsInt() @Min(1) version!: number;
  @IsUUID() caseRef!: string;
  @IsInt() @Min(1) revision!: number;
  @IsUUID() partnerId!: string;
  @IsArray() @ArrayUnique() @IsIn(SERVICE_CODES, { each: true }) services!: ServiceCode[];
  @IsIn(DECLINE_REASONS) reason!: DeclineReason;
}

abstract class SupportEnded extends CaseMessage {
  @IsUUID() confirmationId!: string;
  @IsInt() @Min(1) version!: number;
  @IsUUID() supportRequestId!: string;
  @IsUUID() caseRef!: string;
  @IsUUID() partnerId!: string;
  @IsArray() @ArrayUnique() @IsIn(SERVICE_CODES, { each: true }) services!: ServiceCode[];
  @IsISO8601() at!: string;
  /** The partner is suspended or has a conflict of interest, and must no longer see the case. */
  @IsOptional() @IsBoolean() partnerOut?: boolean;
}

/** The confirmation expired or was not reaffirmed. */
export class SupportLapsed extends SupportEnded {
  static readonly type: string = 'support.lapsed';
}

export class SupportWithdrawn extends SupportEnded {
  static readonly type: string = 'support.withdrawn';
  @IsIn(DECLINE_REASONS) reason!: DeclineReason;
}

/**
 * An authority barred this partner from the case, or the partner declared a conflict of interest in it. Intake replies with `ReturnRelated`
 * if there are related cases.
 */
export class PartnerBarred extends CaseMessage {
  static readonly type: string = 'support.partner-barred';
  @IsUUID() caseRef!: string;
  @IsUUID() partnerId!: string;
}

/** Lists the partners now barred from the case, after a bar was added, inherited or ended. The latest message wins. */
export class BarsChanged extends CaseMessage {
  static readonly type: string = 'support.bars-changed';
  @IsUUID() caseRef!: string;
  /** Organisation ids of the partners. */
  @IsArray() @ArrayUnique() @IsString({ each: true }) @Length(1, 64, { each: true }) organisations!: string[];
  /** A bar was ended, and none was added. */
  @IsOptional() @IsBoolean() admitted?: boolean;
  /** The partners whose bar began or ended with this change. Absent in messages of earlier versions. */
  @IsOptional() @IsArray() @IsUUID(undefined, { each: true }) partnerIds?: string[];
  @IsISO8601() at!: string;
}

/**
 * A partner that works in this country was suspended or has a conflict of interest. It is excluded from every case, whether or not it
 * confirmed support.
 */
export class PartnerOut extends Message {
  static readonly type: string = 'support.partner-out';
  static subjectOf(message: PartnerOut): string {
    return message.country;
  }
  @IsCountryCode() country!: string;
  /** Absent in messages of earlier versions. */
  @IsOptional() @IsUUID() partnerId?: string;
  /** The exclusion has ended, and the partner is back in the directory. */
  @IsOptional() @IsBoolean() admitted?: boolean;
  @IsISO8601() at!: string;
}

/**
 * Says whether a partner's staff must receive no notifications about cases. Unlike `PartnerOut`, it places no hold and is sent repeatedly.
 * The latest message wins.
 */
export class PartnerKeptAway extends Message {
  static readonly type: string = 'support.partner-kept-away';
  static subjectOf(message: PartnerKeptAway): string {
    return message.organisation;
  }
  @IsString() @Length(1, 64) organisation!: string;
  /** True while the partner is suspended or has a conflict of interest. */
  @IsBoolean() isOut!: boolean;
  @IsISO8601() at!: string;
}

/** The conditions that, as far as intake knows, the authority must meet for a case's active confirmations. */
export class HeardConditions {
  @IsUUID() caseRef!: string;
  @IsArray() @ArrayUnique() @IsIn(AUTHORITY_CONDITIONS, { each: true }) conditions!: AuthorityCondition[];
}

/** Checks at decision and departure that these confirmations are still valid. The reply is a `SupportStandingAnswer`. */
export class SupportStandingQuestion extends CaseMessage {
  static readonly type: string = 'support.standing';
  @IsUUID() caseRef!: string;
  @IsInt() @Min(1) revision!: number;
  /** When that revision was recorded. It is needed because an intake restored from a backup reuses revision numbers. */
  @IsOptional() @IsISO8601() recordedAt?: string;
  @IsArray() @ArrayMaxSize(40) @IsUUID(undefined, { each: true }) confirmationIds!: string[];
  /**
   * At a departure, the conditions that intake knows the authority must meet for this case and its family's approved cases. Empty at a
   * decision.
   */
  @ListOf(HeardConditions, MAX_RELATED + 1) heardConditions!: HeardConditions[];
  /** Services that count as covered because the person declined them (docs/concepts/support.md). */
  @IsOptional() @IsArray() @ArrayMaxSize(40) @IsIn(SERVICE_CODES, { each: true }) declined?: ServiceCode[];
  /** Set at departure, when the lead partner must also have accepted the arrival time. */
  @IsBoolean() departing!: boolean;
  /**
   * The cases of the same family group and the linked cases of the same people. A partner that is barred from any of them is barred from
   * this case.
   */
  @IsOptional() @IsArray() @ArrayMaxSize(MAX_RELATED) @IsUUID(undefined, { each: true }) related?: string[];
  /** The partners that the case's favourable evidence records name as their issuer. */
  @IsOptional() @IsArray() @IsUUID(undefined, { each: true }) issuerIds?: string[];
  /**
   * True if every favourable record from a partner names its issuer. Otherwise any partner at the destination may have issued such a
   * record.
   */
  @IsOptional() @IsBoolean() issuersNamed?: boolean;
}

/** The last report of danger about a case. */
export class ReportedDanger {
  @IsUUID() caseRef!: string;
  /** The version of the event that reported the danger: a concern, an arrival or a follow-up. */
  @IsInt() @Min(1) version!: number;
}

/** The last arrival report of the partner that awaited the person. */
export class ReportedArrival {
  @IsUUID() caseRef!: string;
  /** The version of the last event about the case. */
  @IsInt() @Min(1) version!: number;
  /** The partner met the person and accepted the handover. */
  @IsBoolean() confirmed!: boolean;
  /** The time from `arrival.confirmed`, or else the time of the report. */
  @IsISO8601() at!: string;
}

export class SupportStandingAnswer extends StandingAnswer {
  /**
   * The partners excluded from the case: barred, in a conflict of interest, or excluded from the directory. A partner excluded from the
   * directory is listed only if it confirmed support in this or a related case, or may have issued evidence. Support may remain valid
   * without these partners, but their evidence does not.
   */
  @IsArray() @IsUUID(undefined, { each: true }) partnersOut!: string[];
  /**
   * When a partner was last excluded. A partner that was excluded earlier may have returned since and issued evidence. Absent if unknown.
   */
  @IsOptional() @IsISO8601() lastOutAt?: string;
  /**
   * The dangers reported for this case and the `related` cases. Intake places one hold for each danger, even if its message was lost.
   * Absent if there are none.
   */
  @IsOptional() @ListOf(ReportedDanger) dangers?: ReportedDanger[];
  /**
   * The arrivals reported for this case and the `related` cases. Intake places a hold for a confirmed arrival that no recorded departure
   * explains, and holds the family's returns for any other arrival.
   */
  @IsOptional() @ListOf(ReportedArrival) arrivals?: ReportedArrival[];
  /** The warnings of partners about this case. Intake places one hold for each, even if its message was lost. Absent if there are none. */
  @IsOptional() @IsArray() @IsUUID(undefined, { each: true }) warningIds?: string[];
}

/** Asks for a partner's name, so that a person who is notified of a decision learns who will receive them. */
export class PartnerNameQuestion extends Message {
  static readonly type: string = 'partner.name';
  static subjectOf(message: PartnerNameQuestion): string {
    return message.partnerId;
  }
  @IsUUID() partnerId!: string;
  /** The case about which the partner is to be sent a link. */
  @IsOptional() @IsUUID() caseRef?: string;
}

export class PartnerNameAnswer {
  /** The partner's name, or null if the partner does not exist. */
  @IsOptional() @IsString() @Length(1, 500) name!: string | null;
  /** The partner's phone number in the directory, or null. */
  @IsOptional() @IsString() @Length(1, 100) phone!: string | null;
  /** The partner is in the directory and is not excluded from the named case. Absent if no case was named. */
  @IsOptional() @IsBoolean() mayBeAsked?: boolean;
}

/** The ground for transferring personal data to a partner was recorded or removed. The latest `at` wins. */
export class PartnerTransferGround extends Message {
  static readonly type: string = 'support.transfer-ground';
  static subjectOf(message: PartnerTransferGround): string {
    return message.partnerId;
  }
  @IsUUID() partnerId!: string;
  @IsOptional() @IsIn(TRANSFER_GROUNDS) ground!: TransferGround | null;
  @IsISO8601() at!: string;
}
