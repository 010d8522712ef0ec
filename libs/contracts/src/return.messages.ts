import {
  ArrayMaxSize,
  ArrayUnique,
  IsArray,
  IsBoolean,
  IsIn,
  IsInt,
  IsISO8601,
  IsObject,
  IsOptional,
  IsString,
  IsUUID,
  Length,
  Matches,
  Min,
} from 'class-validator';
import { CaseMessage, Message } from './message.js';
import { ListOf, Nested } from './nested-fields.js';
import { SafetyMeasures } from './safety-measures.js';
import { AreCodedEvidence, AreCodedFacts, IsCountryCode, IsDay, IsRegionCode } from './validators.js';
import { INVITED_AS } from './vocabulary/alerts.js';
import type { EvidenceRecord } from './vocabulary/evidence.js';
import { FACTS } from './vocabulary/facts.js';
import type { Facts } from './vocabulary/facts.js';
import { OVERALL_LEVELS, RETURN_STATES } from './vocabulary/process.js';
import type { OverallLevel, ReturnState } from './vocabulary/process.js';
import { SERVICE_CODES } from './vocabulary/services.js';
import type { ServiceCode } from './vocabulary/services.js';

/** The maximum number of accounts in one message. */
export const MAX_INVITED = 100;
/** The maximum number of related cases in one message. */
export const MAX_RELATED = 1_000;
/** The maximum number of evidence records by which a revision is reviewed. */
export const MAX_EVIDENCE = 500;

/** The earliest and latest day of travel. "Planned date" means every day of this window (F-DT-04). */
export class TravelWindow {
  @IsDay() earliest!: string;
  @IsDay() latest!: string;
}

/** A traveller in coded form. Beds, determinations and fitness are counted per person (docs/concepts/risk-review.md). */
export class CodedPerson {
  @IsUUID() personRef!: string;
  @IsIn(['principal', 'accompanying']) role!: 'principal' | 'accompanying';
  @IsOptional() @IsString() @Length(1, 40) relation?: string;
  @IsIn([...FACTS.ageBand.values, 'unknown']) ageBand!: string;
  @IsIn([...FACTS.gender.values, 'unknown']) gender!: string;
  @IsIn([...FACTS.destinationAdmission.values, 'unknown']) destinationAdmission!: string;
  @IsIn([...FACTS.travelFitness.values, 'unknown']) travelFitness!: string;
  @IsIn([...FACTS.bestInterestsOutcome.values, 'unknown']) bestInterestsOutcome!: string;
  @IsIn(['yes', 'no', 'unknown']) childHeard!: string;
  /** Set for a companion who turned 18 during the procedure, less than six months ago (docs/concepts/lifecycle.md). */
  @IsOptional() @IsIn(['yes']) countsAsChild?: 'yes';
}

/**
 * The facts of `revision` were recorded (docs/concepts/data-protection.md). The message is pseudonymous and identifies nobody outside
 * intake.
 */
export class FactsOnRecord extends Message {
  @IsUUID() caseRef!: string;
  @IsInt() @Min(1) revision!: number;
  /** When the revision was recorded. The first review takes its `asOf` day from this, and later reviews use the clock. */
  @IsISO8601() recordedAt!: string;
  /** Organisation id of the migration authority. */
  @IsString() @Length(1, 64) authority!: string;
  /** Null means unknown, in which case the destination has the profile `unknown`. */
  @IsOptional() @IsCountryCode() destinationCountry!: string | null;
  @IsOptional() @IsRegionCode() destinationRegion!: string | null;
  @IsOptional() @Nested(TravelWindow) travelWindow!: TravelWindow | null;
  @ListOf(CodedPerson, 40) persons!: CodedPerson[];
  /** The coded facts of classes B to D. An absent fact is unknown. */
  @IsObject() @AreCodedFacts() facts!: Facts;
  @IsArray() @ArrayMaxSize(MAX_EVIDENCE) @AreCodedEvidence() evidence!: EvidenceRecord[];
  /** Services the officer added to those the rules require. */
  @IsArray() @ArrayUnique() @IsIn(SERVICE_CODES, { each: true }) addedServices!: ServiceCode[];
  /** Gazetteer ids of places near which support must not be offered. No reason is given (docs/concepts/support.md). */
  @IsArray() @ArrayMaxSize(200) @IsString({ each: true }) excludedPlaces!: string[];
  /**
   * The refused revision whose refusal still applies. Later revisions hold only the person's own statements, and no partner is asked for
   * support.
   */
  @IsOptional() @IsInt() @Min(1) refusedRevision?: number;
  /** The related cases, if any, as in `ReturnRelated`. A partner that is barred from any of them is not asked for this case. */
  @IsOptional() @IsArray() @ArrayMaxSize(MAX_RELATED) @IsUUID(undefined, { each: true }) related?: string[];
  /** Intake will say whether support is paused once this revision is reviewed. No partner is newly asked before that. */
  @IsOptional() @IsBoolean() pauseCheckFollows?: boolean;
  /** Set if this revision may have changed the safety plan. Otherwise the earlier measures still apply. */
  @IsOptional() @Nested(SafetyMeasures) safetyMeasures?: SafetyMeasures;
}

/** The first revision was recorded. Consumers review it and request support. */
export class ReturnSubmitted extends FactsOnRecord {
  static readonly type: string = 'return.submitted';
  static subjectOf(message: FactsOnRecord): string {
    return message.caseRef;
  }
}

/** A later revision was recorded. Other services' results for earlier revisions are stale. */
export class ReturnRevised extends FactsOnRecord {
  static readonly type: string = 'return.revised';
  static subjectOf(message: FactsOnRecord): string {
    return message.caseRef;
  }
}

abstract class AboutReturn extends CaseMessage {
  @IsUUID() caseRef!: string;
  @IsInt() @Min(1) revision!: number;
  /** Numbers the events of this return, and is assigned under its lock. The highest version wins. */
  @IsInt() @Min(1) version!: number;
  @IsString() @Length(1, 64) authority!: string;
  @IsOptional() @IsCountryCode() destinationCountry!: string | null;
  @IsISO8601() at!: string;
}

/**
 * An account with access to one case, named by its pseudonym (`accountPseudonym`). Only a reader who already knows the account can recognise it.
 */
export class InvitedAccount {
  @IsIn(INVITED_AS) role!: string;
  @Matches(/^[0-9a-f]{16}$/) account!: string;
}

abstract class NewsOfReturn extends AboutReturn {
  /** The accounts to notify besides the authority and its monitors. Absent means none. */
  @IsOptional() @ListOf(InvitedAccount, MAX_INVITED) invited?: InvitedAccount[];
}

/** The derived state changed. Carries no facts. */
export class ReturnStatusChanged extends NewsOfReturn {
  static readonly type: string = 'return.status-changed';
  /** null: the return is new. */
  @IsOptional() @IsIn(RETURN_STATES) from!: ReturnState | null;
  @IsIn(RETURN_STATES) to!: ReturnState;
  /** Codes only: SG-xx, G-xx, SV-xx, T-xx or a keyword. */
  @IsArray() @ArrayMaxSize(100) @Matches(/^[A-Za-z0-9-]{1,40}$/, { each: true }) reasons!: string[];
  /**
   * Whether the support request is paused. If present, this message replaces `return.support-checked`. Absent while unknown, after
   * departure, and in messages of earlier versions.
   */
  @IsOptional() @IsBoolean() supportPaused?: boolean;
  /** Present together with `supportPaused`. */
  @IsOptional() @IsBoolean() arrivalShared?: boolean;
}

/** Whether the support request is paused, because a stated legal bar or a hold may prevent the return. Never names the cause. */
export class ReturnSupportChecked extends AboutReturn {
  static readonly type: string = 'return.support-checked';
  @IsBoolean() supportPaused!: boolean;
  /** The lead and receiving partners may know the arrival time: the return is approved and booked, and the person consents (CN-02). */
  @IsBoolean() arrivalShared!: boolean;
}

/** The case changed without a change of state, for example by a signature, a support confirmation or a journey. Carries no details. */
export class ReturnUpdated extends NewsOfReturn {
  static readonly type: string = 'return.updated';
}

/** The last required signature was given. */
export class ReturnApproved extends AboutReturn {
  static readonly type: string = 'return.approved';
  @IsString() @Length(64, 64) outcomeDigest!: string;
  @IsIn(OVERALL_LEVELS) level!: OverallLevel;
}

export class ReturnRefused extends AboutReturn {
  static readonly type: string = 'return.refused';
}

/** An approval is suspended. Nobody travels until an authorised user reconfirms it. */
export class ReturnSuspended extends AboutReturn {
  static readonly type: string = 'return.suspended';
  @IsArray() @ArrayMaxSize(100) @Matches(/^[A-Za-z0-9-]{1,40}$/, { each: true }) causes!: string[];
}

export class ReturnWithdrawn extends AboutReturn {
  static readonly type: string = 'return.withdrawn';
  @IsIn(['authority', 'person']) by!: 'authority' | 'person';
}

/**
 * The return ended for good: before departure, after a departure proved false, or after the person's death. Consumers stop all preparation
 * and follow-up.
 */
export class ReturnClosed extends AboutReturn {
  static readonly type: string = 'return.closed';
}

/**
 * The return is pending departure again. A refusal, closing or departure was retracted, or a person who had left is back. Consumers that
 * had dropped the case, or were awaiting the person, start again.
 */
export class ReturnReopened extends AboutReturn {
  static readonly type: string = 'return.reopened';
}

/** The person departed, possibly without clearance (`outside`). Support, arrival and follow-up continue either way. */
export class ReturnDeparted extends AboutReturn {
  static readonly type: string = 'return.departed';
  @IsISO8601() departedAt!: string;
  @IsOptional() @IsISO8601() scheduledArrivalAt!: string | null;
  @IsBoolean() outside!: boolean;
  @IsBoolean() child!: boolean;
  @IsOptional() @IsIn(OVERALL_LEVELS) level!: OverallLevel | null;
}

/** An arrival time was planned or changed. The lead partner replies whether somebody will be there. */
export class ReturnHourChanged extends CaseMessage {
  static readonly type: string = 'return.hour-changed';
  @IsUUID() caseRef!: string;
  @IsString() @Length(1, 64) authority!: string;
  @IsISO8601() arrivesAt!: string;
  /** When the journey starts. The case's alerts are due before then. Absent if the journey is cancelled. */
  @IsOptional() @IsISO8601() departsAt?: string;
  /** The IANA time zone of the place of arrival, in which the time is shown. */
  @IsOptional() @IsString() @Length(1, 64) timeZone?: string;
  /** This is the first planned arrival time. The partner is then asked only if its confirmation is conditional. */
  @IsOptional() @IsBoolean() first?: boolean;
  /** The return no longer has a journey, so no partner is asked. `arrivesAt` is the arrival time of the last journey. */
  @IsOptional() @IsBoolean() cancelled?: boolean;
  /** When the arrival time was planned or cancelled. The latest message wins. */
  @IsISO8601() at!: string;
}

/**
 * Lists all accounts that currently look after a case's person, and is sent on every change. Among the users in their roles, only these
 * accounts receive the case's alerts.
 */
export class ReturnInvited extends CaseMessage {
  static readonly type: string = 'return.invited';
  @IsUUID() caseRef!: string;
  @ListOf(InvitedAccount, MAX_INVITED) invited!: InvitedAccount[];
  /** The latest message wins. Alerts raised later name their own recipients. */
  @IsISO8601() at!: string;
}

/**
 * Lists the cases of the same family group and the linked cases of the same people. A partner that is barred from one of these cases is
 * barred from all.
 */
export class ReturnRelated extends CaseMessage {
  static readonly type: string = 'return.related';
  @IsUUID() caseRef!: string;
  /** The partner that was just barred from the case. Absent if the case joined a family group, or the person left without clearance. */
  @IsOptional() @IsUUID() partnerId?: string;
  @IsArray() @ArrayMaxSize(MAX_RELATED) @IsUUID(undefined, { each: true }) related!: string[];
  /**
   * All cases of relatives who were removed from the case's family as a danger. They never share a partner with this case. Absent if
   * unchanged.
   */
  @IsOptional() @IsArray() @ArrayMaxSize(MAX_RELATED) @IsUUID(undefined, { each: true }) removedRelatives?: string[];
}

/** The case was transferred to another authority, which takes over its open alerts. */
export class ReturnHandedOver extends CaseMessage {
  static readonly type: string = 'return.handed-over';
  @IsUUID() caseRef!: string;
  @IsString() @Length(1, 64) authority!: string;
  @IsString() @Length(1, 64) former!: string;
  /** The latest message determines the authority. */
  @IsISO8601() at!: string;
}

export class ReturnObjectionLodged extends AboutReturn {
  static readonly type: string = 'return.objection-lodged';
  @IsUUID() objectionId!: string;
  @IsString() @Length(1, 64) lodgedBy!: string;
}

export class ReturnObjectionResolved extends AboutReturn {
  static readonly type: string = 'return.objection-resolved';
  @IsUUID() objectionId!: string;
  /** `answered` means that later changes have addressed an upheld or partly upheld objection. */
  @IsIn(['upheld', 'partly-upheld', 'dismissed', 'answered']) outcome!: 'upheld' | 'partly-upheld' | 'dismissed' | 'answered';
}

/** What remains of a case after an erasure, from most to least. */
export const LEFT_OF_CASE = ['facts', 'codes', 'nothing'] as const;
export type LeftOfCase = (typeof LEFT_OF_CASE)[number];

/**
 * The person of a closed return was erased, or its retention period ended (docs/concepts/data-protection.md). Every consumer reduces its
 * data to `left`:
 * - `facts`: the coded facts stay, because enough other cases are alike.
 * - `codes`: only the procedure's state and the decision stay.
 * - `nothing`: everything is deleted.
 * Data that was already reduced further stays so, and late messages about the return are not stored.
 */
export class ReturnErased extends CaseMessage {
  static readonly type: string = 'return.erased';
  @IsUUID() caseRef!: string;
  @IsIn(LEFT_OF_CASE) left!: LeftOfCase;
  @IsISO8601() at!: string;
}
