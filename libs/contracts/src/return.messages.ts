import { Type } from 'class-transformer';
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
  ValidateNested,
} from 'class-validator';
import { AreCodedEvidence, AreCodedFacts, IsCountryCode, IsDay, IsRegionCode } from './validators.js';
import { INVITED_AS } from './vocabulary/alerts.js';
import type { EvidenceRecord } from './vocabulary/evidence.js';
import { FACTS } from './vocabulary/facts.js';
import type { Facts } from './vocabulary/facts.js';
import { OVERALL_LEVELS, RETURN_STATES } from './vocabulary/process.js';
import type { OverallLevel, ReturnState } from './vocabulary/process.js';
import { SERVICE_CODES } from './vocabulary/services.js';
import type { ServiceCode } from './vocabulary/services.js';

/** Accounts that one message names at most. */
export const MOST_INVITED = 100;
/** Cases that one message names as related to another at most. */
export const MOST_RELATED = 1_000;
/** Evidence records that a revision is judged by at most. */
export const MOST_EVIDENCE = 500;

/** Earliest and latest day of travel; "planned date" means every day of it (F-DT-04). */
export class TravelWindow {
  @IsDay() earliest!: string;
  @IsDay() latest!: string;
}

/** A person of a return, coded: what beds, determinations and fitness are counted for (docs/concepts/risk-review.md). */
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
  /** Of somebody who travels along and turned 18 in the process less than six months ago (docs/concepts/lifecycle.md). */
  @IsOptional() @IsIn(['yes']) countsAsChild?: 'yes';
}

/** Facts of `revision` are on record (docs/concepts/data-protection.md). Pseudonymous: names nobody outside intake. */
export class FactsOnRecord {
  @IsUUID() caseRef!: string;
  @IsInt() @Min(1) revision!: number;
  /** When the revision was recorded; the review's `asOf` day is taken from it and later re-reviews from the clock. */
  @IsISO8601() recordedAt!: string;
  /** Organisation id of the migration authority. */
  @IsString() @Length(1, 64) authority!: string;
  /** null = unknown: the destination then has the profile `unknown`. */
  @IsOptional() @IsCountryCode() destinationCountry!: string | null;
  @IsOptional() @IsRegionCode() destinationRegion!: string | null;
  @IsOptional() @ValidateNested() @Type(() => TravelWindow) travelWindow!: TravelWindow | null;
  @IsArray() @ArrayMaxSize(40) @ValidateNested({ each: true }) @Type(() => CodedPerson) persons!: CodedPerson[];
  /** Classes B to D; an absent name is unknown. */
  @IsObject() @AreCodedFacts() facts!: Facts;
  @IsArray() @ArrayMaxSize(MOST_EVIDENCE) @AreCodedEvidence() evidence!: EvidenceRecord[];
  /** Services the officer added to those the rules require. */
  @IsArray() @ArrayUnique() @IsIn(SERVICE_CODES, { each: true }) addedServices!: ServiceCode[];
  /** Gazetteer ids near which support must not be offered; without reason (docs/concepts/support.md). */
  @IsArray() @ArrayMaxSize(200) @IsString({ each: true }) excludedPlaces!: string[];
  /** The refusal of that revision still stands: those since hold only the person's own word, and nobody is asked for support. */
  @IsOptional() @IsInt() @Min(1) refusedRevision?: number;
  /** As in `ReturnRelated`, where there are any: a partner that is kept from one of them is not even asked for this one. */
  @IsOptional() @IsArray() @ArrayMaxSize(MOST_RELATED) @IsUUID(undefined, { each: true }) related?: string[];
  /** Intake will say whether support is paused once this revision is reviewed. No partner is newly asked before that. */
  @IsOptional() @IsBoolean() pauseCheckFollows?: boolean;
}

/** First revision is on record: review it, and ask for support. */
export class ReturnSubmitted extends FactsOnRecord {
  static readonly type: string = 'return.submitted';
  static readonly version: number = 1;
  static subjectOf(message: FactsOnRecord): string {
    return message.caseRef;
  }
}

/** A later revision is on record; what was answered for earlier ones is stale. */
export class ReturnRevised extends FactsOnRecord {
  static readonly type: string = 'return.revised';
  static readonly version: number = 1;
  static subjectOf(message: FactsOnRecord): string {
    return message.caseRef;
  }
}

abstract class AboutReturn {
  @IsUUID() caseRef!: string;
  @IsInt() @Min(1) revision!: number;
  /** Counts the events of this return, assigned under its lock: the highest wins. */
  @IsInt() @Min(1) version!: number;
  @IsString() @Length(1, 64) authority!: string;
  @IsOptional() @IsCountryCode() destinationCountry!: string | null;
  @IsISO8601() at!: string;
  static subjectOf(message: AboutReturn): string {
    return message.caseRef;
  }
}

/** An account that was let into one case, by its mark (`accountMark`): who it is, only whoever knows the account can tell. */
export class InvitedAccount {
  @IsIn(INVITED_AS) role!: string;
  @Matches(/^[0-9a-f]{16}$/) account!: string;
}

abstract class NewsOfReturn extends AboutReturn {
  /** Who hears of it besides the authority and its monitors; nobody where it is not said. */
  @IsOptional()
  @IsArray()
  @ArrayMaxSize(MOST_INVITED)
  @ValidateNested({ each: true })
  @Type(() => InvitedAccount)
  invited?: InvitedAccount[];
}

/** The derived state changed. Carries no facts. */
export class ReturnStatusChanged extends NewsOfReturn {
  static readonly type: string = 'return.status-changed';
  static readonly version: number = 1;
  /** null: the return is new. */
  @IsOptional() @IsIn(RETURN_STATES) from!: ReturnState | null;
  @IsIn(RETURN_STATES) to!: ReturnState;
  /** Codes only: SG-xx, G-xx, SV-xx, T-xx or a keyword. */
  @IsArray() @ArrayMaxSize(100) @Matches(/^[A-Za-z0-9-]{1,40}$/, { each: true }) reasons!: string[];
  /** As in `return.support-checked`, which this message then replaces. Absent while unknown, after departure, and in earlier versions. */
  @IsOptional() @IsBoolean() supportPaused?: boolean;
  /** Present together with `supportPaused`. */
  @IsOptional() @IsBoolean() arrivalShared?: boolean;
}

/** Whether the support request is paused, because a stated legal bar or a hold may prevent the return. Never names the cause. */
export class ReturnSupportChecked extends AboutReturn {
  static readonly type: string = 'return.support-checked';
  static readonly version: number = 1;
  @IsBoolean() supportPaused!: boolean;
  /** The lead and receiving partners may know the arrival time: the return is approved and booked, and the person consents (CN-02). */
  @IsBoolean() arrivalShared!: boolean;
}

/** Something on file is new although the state is the same: a signature, a promise of support, a journey. Says nothing of it. */
export class ReturnUpdated extends NewsOfReturn {
  static readonly type: string = 'return.updated';
  static readonly version: number = 1;
}

/** The last required signature is in. */
export class ReturnApproved extends AboutReturn {
  static readonly type: string = 'return.approved';
  static readonly version: number = 1;
  @IsString() @Length(64, 64) outcomeDigest!: string;
  @IsIn(OVERALL_LEVELS) level!: OverallLevel;
}

export class ReturnRefused extends AboutReturn {
  static readonly type: string = 'return.refused';
  static readonly version: number = 1;
}

/** An approval no longer stands; nobody travels until somebody entitled re-confirms it. */
export class ReturnSuspended extends AboutReturn {
  static readonly type: string = 'return.suspended';
  static readonly version: number = 1;
  @IsArray() @ArrayMaxSize(100) @Matches(/^[A-Za-z0-9-]{1,40}$/, { each: true }) causes!: string[];
}

export class ReturnWithdrawn extends AboutReturn {
  static readonly type: string = 'return.withdrawn';
  static readonly version: number = 1;
  @IsIn(['authority', 'person']) by!: 'authority' | 'person';
}

/** Ended for good before anybody left, or after whoever left turned out not to have, or has died: nothing is prepared or kept up any more. */
export class ReturnClosed extends AboutReturn {
  static readonly type: string = 'return.closed';
  static readonly version: number = 1;
}

/**
 * Goes on before departure after all: a refusal, a closing or a departure was taken back, or somebody who had left is here again. Whoever
 * had let go of it, or waited for the person, begins anew.
 */
export class ReturnReopened extends AboutReturn {
  static readonly type: string = 'return.reopened';
  static readonly version: number = 1;
}

/** The person travels, or has left outside clearance (`outside`): support, arrival and follow-up go on either way. */
export class ReturnDeparted extends AboutReturn {
  static readonly type: string = 'return.departed';
  static readonly version: number = 1;
  @IsISO8601() departedAt!: string;
  @IsOptional() @IsISO8601() scheduledArrivalAt!: string | null;
  @IsBoolean() outside!: boolean;
  @IsBoolean() child!: boolean;
  @IsOptional() @IsIn(OVERALL_LEVELS) level!: OverallLevel | null;
}

/** An hour of arrival was planned or changed: whoever leads at the destination says whether somebody will be there. */
export class ReturnHourChanged {
  static readonly type: string = 'return.hour-changed';
  static readonly version: number = 1;
  static subjectOf(message: ReturnHourChanged): string {
    return message.caseRef;
  }
  @IsUUID() caseRef!: string;
  @IsString() @Length(1, 64) authority!: string;
  @IsISO8601() arrivesAt!: string;
  /** Of the place of arrival, by its IANA name: the hour is shown as the clocks there show it. */
  @IsOptional() @IsString() @Length(1, 64) timeZone?: string;
  /** No other hour was ever planned: the partner is asked under conditions only. */
  @IsOptional() @IsBoolean() first?: boolean;
  /** No journey serves the return any more: nobody is asked for the hour, which is that of the last one. */
  @IsOptional() @IsBoolean() cancelled?: boolean;
  /** When it was planned or cancelled: the latest wins. */
  @IsISO8601() at!: string;
}

/** All who look after the person of a case now, each time somebody comes or goes: its alerts are theirs, and nobody else's of their roles. */
export class ReturnInvited {
  static readonly type: string = 'return.invited';
  static readonly version: number = 1;
  static subjectOf(message: ReturnInvited): string {
    return message.caseRef;
  }
  @IsUUID() caseRef!: string;
  @IsArray() @ArrayMaxSize(MOST_INVITED) @ValidateNested({ each: true }) @Type(() => InvitedAccount) invited!: InvitedAccount[];
  /** The latest wins. What is raised later says itself whom it is for. */
  @IsISO8601() at!: string;
}

/** The cases of the same party and the other files of the same people: a partner that is kept from one is kept from all. */
export class ReturnRelated {
  static readonly type: string = 'return.related';
  static readonly version: number = 1;
  static subjectOf(message: ReturnRelated): string {
    return message.caseRef;
  }
  @IsUUID() caseRef!: string;
  /** Who has just been kept from the case; absent where it has joined a family, or the person has left outside clearance. */
  @IsOptional() @IsUUID() partnerId?: string;
  @IsArray() @ArrayMaxSize(MOST_RELATED) @IsUUID(undefined, { each: true }) related!: string[];
}

/** Another authority has the case from now on: what is still to be seen to is theirs. */
export class ReturnHandedOver {
  static readonly type: string = 'return.handed-over';
  static readonly version: number = 1;
  static subjectOf(message: ReturnHandedOver): string {
    return message.caseRef;
  }
  @IsUUID() caseRef!: string;
  @IsString() @Length(1, 64) authority!: string;
  @IsString() @Length(1, 64) former!: string;
  /** The latest says who has it. */
  @IsISO8601() at!: string;
}

export class ReturnObjectionLodged extends AboutReturn {
  static readonly type: string = 'return.objection-lodged';
  static readonly version: number = 1;
  @IsUUID() objectionId!: string;
  @IsString() @Length(1, 64) lodgedBy!: string;
}

export class ReturnObjectionResolved extends AboutReturn {
  static readonly type: string = 'return.objection-resolved';
  static readonly version: number = 1;
  @IsUUID() objectionId!: string;
  /** `answered`: one that was upheld, also in part, is answered by what changed since. */
  @IsIn(['upheld', 'partly-upheld', 'dismissed', 'answered']) outcome!: 'upheld' | 'partly-upheld' | 'dismissed' | 'answered';
}

/** What is left of a case, from most to least. */
export const LEFT_OF_CASE = ['facts', 'codes', 'nothing'] as const;
export type LeftOfCase = (typeof LEFT_OF_CASE)[number];

/**
 * The person of a closed return was erased, or its record has had its time (docs/concepts/data-protection.md): whoever holds anything of it
 * reduces it to `left`. `facts`: coded facts stay, enough others are like them; `codes`: only how the procedure stood and what was decided;
 * `nothing`.
 * What was reduced further stays so, and what still arrives of the return is not kept.
 */
export class ReturnErased {
  static readonly type: string = 'return.erased';
  static readonly version: number = 1;
  @IsUUID() caseRef!: string;
  @IsIn(LEFT_OF_CASE) left!: LeftOfCase;
  @IsISO8601() at!: string;
  static subjectOf(message: ReturnErased): string {
    return message.caseRef;
  }
}
