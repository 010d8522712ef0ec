import {
  ArrayMaxSize,
  IsArray,
  IsBoolean,
  IsISO8601,
  IsIn,
  IsInt,
  IsObject,
  IsOptional,
  IsString,
  IsUUID,
  Length,
  Min,
} from 'class-validator';
import { CaseMessage, MAX_EXPORT_ENTRIES } from './message.js';
import { ListOf } from './nested-fields.js';
import { CheckedMeasure } from './safety-measures.js';

/**
 * The dangers that a partner can report between two follow-ups. `unknown` means that something is wrong, but the partner does not know
 * what.
 */
export const DANGERS = ['threatened', 'contacted-by-traffickers', 'harmed', 'unknown'] as const;
export const SAFETIES = ['safe', ...DANGERS] as const;
/** `unknown` means that it could not be established. It never counts as `none`. */
export const TRAFFICKING_SIGNS = ['none', 'suspected', 'confirmed', 'unknown'] as const;
export const FOLLOW_UP_ACTIONS = ['none', 'more-support', 'case-conference', 'protection-transfer'] as const;

abstract class AboutArrival extends CaseMessage {
  @IsUUID() caseRef!: string;
  /** Numbers the arrival and follow-up events of a case. The highest version wins. */
  @IsInt() @Min(1) version!: number;
  @IsUUID() partnerId!: string;
  @IsISO8601() at!: string;
}

/** The named caseworker met the person (docs/concepts/follow-up.md). */
export class ArrivalConfirmed extends AboutArrival {
  static readonly type: string = 'arrival.confirmed';
  @IsIn(['safe', 'concern']) condition!: 'safe' | 'concern';
  @IsBoolean() handoverAccepted!: boolean;
  /** The answers about the safety plan's measures. */
  @IsOptional() @ListOf(CheckedMeasure, 40) measures?: CheckedMeasure[];
  /** Some of the return's travellers did not arrive. */
  @IsOptional() @IsBoolean() somebodyMissing?: boolean;
}

/**
 * No arrival is recorded. The person was not met, the time to confirm arrival (T-10) passed, the handover was refused, or the journey had
 * been cancelled.
 */
export class ArrivalMissed extends AboutArrival {
  static readonly type: string = 'arrival.missed';
  @IsIn(['not-met', 'no-answer', 'handover-refused', 'met-unawaited']) cause!:
    | 'not-met'
    | 'no-answer'
    | 'handover-refused'
    | 'met-unawaited';
  /** The partner did not accept the handover and has a concern. */
  @IsOptional() @IsIn(['concern']) condition?: 'concern';
  /** Some of the return's travellers did not arrive. */
  @IsOptional() @IsBoolean() somebodyMissing?: boolean;
}

/** The partner had confirmed the arrival by mistake. The person is awaited again. */
export class ArrivalRetracted extends AboutArrival {
  static readonly type: string = 'arrival.retracted';
  /** The time from the `arrival.confirmed` that no longer counts. */
  @IsISO8601() arrivedAt!: string;
  /** A report that the person was not met, or not taken over, counts again. */
  @IsOptional() @IsBoolean() notMet?: boolean;
}

export class FollowUpRecorded extends AboutArrival {
  static readonly type: string = 'follow-up.recorded';
  @IsUUID() followUpId!: string;
  /** Months after arrival, or 0 for an extra early visit (T-11). */
  @IsInt() @Min(0) month!: number;
  @IsBoolean() adverse!: boolean;
  /** The person was neither seen nor heard, so the visit is not a sign of life. */
  @IsOptional() @IsBoolean() notReached?: boolean;
  /** Whether the person was also not reached at the previous visit. */
  @IsOptional() @IsBoolean() secondInARow?: boolean;
  /**
   * There are signs of danger beyond the failure to reach the person. Others may report what happened to a person who cannot be reached.
   */
  @IsOptional() @IsBoolean() signsOfDanger?: boolean;
  /** Harm, a threat, contact by traffickers or signs of re-trafficking, as opposed to an unknown situation. Flags the destination. */
  @IsOptional() @IsBoolean() harm?: boolean;
  /** `safety` and `retrafficking` are set only if the visit reports danger. */
  @IsOptional() @IsIn(SAFETIES) safety?: (typeof SAFETIES)[number];
  @IsOptional() @IsIn(TRAFFICKING_SIGNS) retrafficking?: (typeof TRAFFICKING_SIGNS)[number];
  /** What the partner says has to happen next. */
  @IsOptional() @IsIn(FOLLOW_UP_ACTIONS) action?: (typeof FOLLOW_UP_ACTIONS)[number];
  /** The answers about the safety plan's measures. */
  @IsOptional() @ListOf(CheckedMeasure, 40) measures?: CheckedMeasure[];
  /** The plan has no further follow-up. */
  @IsBoolean() last!: boolean;
  /** The person ended monitoring (CN-05). */
  @IsBoolean() stopped!: boolean;
}

export class FollowUpOverdue extends AboutArrival {
  static readonly type: string = 'follow-up.overdue';
  @IsUUID() followUpId!: string;
  @IsISO8601() dueAt!: string;
  @IsOptional() @IsBoolean() secondInARow?: boolean;
}

/** A partner that confirmed a service reports that the person is not safe. The alert (AL-19) is a separate message. */
export class ConcernRaised extends AboutArrival {
  static readonly type: string = 'concern.raised';
  /** The reporting organisation, which can be asked what happened. */
  @IsString() @Length(1, 64) organisation!: string;
  @IsIn(DANGERS) safety!: (typeof DANGERS)[number];
  /** Some of the return's travellers did not arrive. */
  @IsOptional() @IsBoolean() somebodyMissing?: boolean;
  @IsOptional() @IsIn(TRAFFICKING_SIGNS) retrafficking?: (typeof TRAFFICKING_SIGNS)[number];
  /** What the partner says has to happen next. */
  @IsOptional() @IsIn(FOLLOW_UP_ACTIONS) action?: (typeof FOLLOW_UP_ACTIONS)[number];
  /** Harm, a threat, contact by traffickers or signs of re-trafficking, as opposed to an unknown situation. Flags the destination. */
  @IsOptional() @IsBoolean() harm?: boolean;
}

/** Asks, for a subject access request (GDPR Article 15), which support was sought and what was found after the return. */
export class FindingsQuestion extends CaseMessage {
  static readonly type: string = 'findings.of-case';
  @IsUUID() caseRef!: string;
  /** How many of the newest items of each kind were already sent. */
  @IsInt() @Min(0) skip!: number;
}

/**
 * The reply to a `FindingsQuestion`. It holds only codes and times, in recording order. If not all items fit, it holds the newest that were
 * not sent yet.
 */
export class FindingsAnswer {
  /** Arrival, follow-ups and concerns. */
  @IsArray() @ArrayMaxSize(MAX_EXPORT_ENTRIES) @IsObject({ each: true }) findings!: Record<string, unknown>[];
  /** The needs, the partners asked, their questions with the answers, and their confirmations. */
  @IsArray() @ArrayMaxSize(MAX_EXPORT_ENTRIES) @IsObject({ each: true }) support!: Record<string, unknown>[];
}
