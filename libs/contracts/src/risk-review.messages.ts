import { Type } from 'class-transformer';
import {
  ArrayMaxSize,
  ArrayMinSize,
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
import { CaseMessage, MAX_EXPORT_ENTRIES, Message } from './message.js';
import { ListOf, Nested } from './nested-fields.js';
import { PROCEDURES } from './own-request.js';
import type { Procedure } from './own-request.js';
import { IsCountryCode, IsResidual } from './validators.js';
import { DESTINATION_LEVELS, INDIVIDUAL_LEVELS, OVERALL_LEVELS } from './vocabulary/process.js';
import type { DestinationLevel, IndividualLevel, OverallLevel } from './vocabulary/process.js';
import { SAFEGUARD_EFFECTS, SAFEGUARD_STATUSES, OPEN_SAFEGUARD_STATUSES } from './vocabulary/safeguards.js';
import type { SafeguardEffect, SafeguardStatus, OpenSafeguardStatus } from './vocabulary/safeguards.js';
import type { ServiceCode } from './vocabulary/services.js';

/**
 * The services that a safeguard still needs (docs/reference/generated/codes.md#services). One of the `alternatives` must be satisfied,
 * which needs all its groups. A group (`svcAny`) is satisfied if at least one of its services is required and all its required services are
 * confirmed. `requiredServices` means every required service (SG-34).
 */
export interface Residual {
  readonly requiredServices?: true;
  readonly alternatives?: readonly (readonly (readonly ServiceCode[])[])[];
  /** Why the safeguard is open while the services are not yet requested, or partners have not replied. */
  readonly standingUnasked: OpenSafeguardStatus;
  /** Why the safeguard is open once a needed service was declined. */
  readonly standingDeclined: OpenSafeguardStatus;
}

export class ReviewedSafeguard {
  @Matches(/^SG-[0-9A-Z-]{2,20}$/) code!: string;
  @IsIn(SAFEGUARD_STATUSES) status!: SafeguardStatus;
  @IsIn(SAFEGUARD_EFFECTS) effect!: SafeguardEffect;
  /** Only for `open`. */
  @IsOptional() @IsIn(OPEN_SAFEGUARD_STATUSES) standing?: OpenSafeguardStatus;
  /**
   * A digest of the adverse regional assessments (EV-06), even while it is uncertain whether the safeguard applies. Only for `open`
   * safeguards that can be waived.
   */
  @IsOptional() @Matches(/^[0-9a-f]{16}$/) notedAgainst?: string;
  /** Only for `residual`. */
  @IsOptional() @IsObject() @IsResidual() residual?: Residual;
}

/** A review's outcome and its basis. */
class ReviewOutcome extends Message {
  @IsISO8601() asOf!: string;
  @IsInt() @Min(0) profileVersion!: number;
  @IsString() @Length(64, 64) rulebookDigest!: string;
  /** A digest of the levels, safeguards and residuals. An approval is given for this digest. */
  @IsString() @Length(64, 64) outcomeDigest!: string;
  @IsIn(DESTINATION_LEVELS) destinationLevel!: DestinationLevel;
  @IsIn(INDIVIDUAL_LEVELS) individualLevel!: IndividualLevel;
  @IsIn(OVERALL_LEVELS) overallLevel!: OverallLevel;
  /** The risk factors. A trailing `?`, as in `RF-02?`, marks an unknown factor, which is counted one class lower. */
  @IsArray() @ArrayMaxSize(100) @Matches(/^RF-[0-9]{2}\??$/, { each: true }) factors!: string[];
  /**
   * The stated risk factors, and `destination`, that amount to a danger without counting any unknown factor. Older versions do not send
   * this field.
   */
  @IsOptional() @IsArray() @ArrayMaxSize(100) @Matches(/^(RF-[0-9]{2}|destination)$/, { each: true }) statedDangers?: string[];
  /**
   * The transit country with the latest crisis, and the day on which that crisis began. A risk assessment from before that day no longer
   * counts.
   */
  @IsOptional() @IsCountryCode() transitCrisisCountry?: string;
  @IsOptional() @IsISO8601() transitCrisisSince?: string;
  /** The transit country with the latest crisis or advisory in force, and when it was entered. An earlier travel plan does not count. */
  @IsOptional() @IsCountryCode() transitWarningCountry?: string;
  @IsOptional() @IsISO8601() transitWarningAt?: string;
  /** A child's return needs two signatures (docs/concepts/decisions.md). A person whose age is in doubt counts as a child. */
  @IsBoolean() child!: boolean;
  /** Absent in the full procedure, and in older messages. */
  @IsOptional() @IsIn(PROCEDURES) procedure?: Procedure;
  /**
   * On the person's own request, the safeguards for which one senior officer must give reasons when signing. The review counts these reasons
   * as given, in place of a case conference (EV-31) and a senior note (EV-34). Absent in the full procedure.
   */
  @IsOptional() @IsArray() @ArrayMaxSize(300) @Matches(/^SG-[0-9A-Z-]{2,20}$/, { each: true }) seniorReasons?: string[];
  /** Every safeguard of the rulebook, once. */
  @ListOf(ReviewedSafeguard, 300) safeguards!: ReviewedSafeguard[];
}

/** Outcome of the review of one revision. The trace is read through the API. */
export class RiskReviewCompleted extends ReviewOutcome {
  static readonly type: string = 'risk-review.completed';
  static subjectOf(message: RiskReviewCompleted): string {
    return message.caseRef;
  }
  @IsUUID() reviewId!: string;
  /** Numbers the reviews of a case. The highest version wins. */
  @IsInt() @Min(1) version!: number;
  @IsUUID() caseRef!: string;
  @IsInt() @Min(1) revision!: number;
  /**
   * The review expires at this instant: after its validity period (T-02), or earlier with the first evidence or indicator that it relies
   * on.
   */
  @IsISO8601() validUntil!: string;
}

/** One of the cases that share an outcome. The fields are as in `RiskReviewCompleted`. */
export class RenewedCase {
  @IsUUID() reviewId!: string;
  @IsInt() @Min(1) version!: number;
  @IsUUID() caseRef!: string;
  @IsInt() @Min(1) revision!: number;
  @IsISO8601() validUntil!: string;
}

export const MAX_RENEWED_CASES = 50;

/** A general change gave all these cases the same new outcome. It is sent once and applies to each case. */
export class RiskReviewsRenewed extends ReviewOutcome {
  static readonly type: string = 'risk-review.renewed';
  static subjectOf(message: RiskReviewsRenewed): string {
    return message.outcomeDigest;
  }
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(MAX_RENEWED_CASES)
  @ValidateNested({ each: true })
  @Type(() => RenewedCase)
  cases!: RenewedCase[];
}

/** Checks at decision and departure that a review is still valid (docs/concepts/decisions.md#guards). */
export class RiskReviewStandingQuestion extends CaseMessage {
  static readonly type: string = 'risk-review.standing';
  @IsUUID() caseRef!: string;
  @IsInt() @Min(1) revision!: number;
  /**
   * When that revision was recorded, because an intake restored from a backup reuses revision numbers. Absent in questions of earlier
   * versions.
   */
  @IsOptional() @IsISO8601() recordedAt?: string;
  @IsUUID() reviewId!: string;
}

/** Whether a question is about different facts from those received under the same revision number, judged by their recording times. */
export const isAboutOtherFacts = (receivedRecordedAt: Date | null, { recordedAt }: { readonly recordedAt?: string | null }): boolean =>
  receivedRecordedAt !== null && recordedAt != null && receivedRecordedAt.getTime() !== Date.parse(recordedAt);

/** The reply to both freshness checks (review and support). A negative reply gives its reasons as codes. */
export class StandingAnswer {
  @IsBoolean() stands!: boolean;
  @IsArray() @ArrayMaxSize(50) @Matches(/^[A-Za-z0-9-]{1,60}$/, { each: true }) reasons!: string[];
}

/** Asks why safeguards are open, on behalf of a user with access to the case. Intake asks, because only it knows who has access. */
export class RiskReviewReasonsQuestion extends CaseMessage {
  static readonly type: string = 'risk-review.reasons';
  @IsUUID() caseRef!: string;
  @IsUUID() reviewId!: string;
}

export class CitedLaw {
  /** The instrument's short name. */
  @IsString() instrument!: string;
  @IsOptional() @IsString() article!: string | null;
  @IsString() title!: string;
  @IsBoolean() isUnverified!: boolean;
}

export class AppliedRule {
  @IsString() code!: string;
  @IsString() title!: string;
  /** The sources in force on the day of the review. */
  @ListOf(CitedLaw, 300) law!: CitedLaw[];
}

/** A senior officer's record that their authority has adopted a rulebook. */
export class RulebookAdoption {
  @IsString() digest!: string;
  /** The senior officer's account. */
  @IsString() adoptedBy!: string;
  @IsISO8601() adoptedAt!: string;
}

/** The codes, conditions and observed values from the review's trace. Empty if the review is generalised or belongs to another case. */
export class RiskReviewReasonsAnswer {
  @IsArray() @ArrayMaxSize(300) @IsObject({ each: true }) safeguards!: Record<string, unknown>[];
  /** The risk factors that are established or unknown. */
  @IsOptional() @IsArray() @ArrayMaxSize(300) @IsObject({ each: true }) factors?: Record<string, unknown>[];
  /** Every safeguard that applies, for the decision document. */
  @IsOptional() @ListOf(AppliedRule, 300) applied?: AppliedRule[];
  /** Absent unless the case's authority has adopted the review's rulebook. */
  @IsOptional() @Nested(RulebookAdoption) adoption?: RulebookAdoption;
  /** The destination profile that the review used. */
  @IsObject() destination!: Record<string, unknown>;
}

/** Asks for a case's reviews, for a subject access request (GDPR Article 15). */
export class ReviewsQuestion extends CaseMessage {
  static readonly type: string = 'risk-review.of-case';
  @IsUUID() caseRef!: string;
  /** How many of the newest reviews were already sent. */
  @IsInt() @Min(0) skip!: number;
}

/** Every review of the case, newest first. The newest includes its trace, unless the person was erased. */
export class ReviewsAnswer {
  @IsArray() @ArrayMaxSize(MAX_EXPORT_ENTRIES) @IsObject({ each: true }) reviews!: Record<string, unknown>[];
}

/** Asks for everything that is needed to reproduce one review, for a decision record. */
export class ReviewBasisQuestion extends CaseMessage {
  static readonly type: string = 'risk-review.basis';
  @IsUUID() caseRef!: string;
  @IsUUID() reviewId!: string;
}

/** Each part is JSON text, because its bytes are hashed. All are absent if the review is unknown or the person was erased. */
export class ReviewBasisAnswer {
  /** Coded facts, evidence list, travel window and persons. */
  @IsOptional() @IsString() facts?: string;
  @IsOptional() @IsString() rulebook?: string;
  /** The destination's figures, flags and notes. */
  @IsOptional() @IsString() country?: string;
  @IsOptional() @IsString() review?: string;
}
