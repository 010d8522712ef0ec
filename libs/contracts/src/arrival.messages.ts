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
import { MOST_ON_RECORD } from './message.js';

/** What a partner can report between two follow-ups; `unknown`: something is wrong, and it does not know what. */
export const DANGERS = ['threatened', 'contacted-by-traffickers', 'harmed', 'unknown'] as const;
export const SAFETIES = ['safe', ...DANGERS] as const;
/** `unknown` where nobody could find out; it never counts as `none`. */
export const TRAFFICKING_SIGNS = ['none', 'suspected', 'confirmed', 'unknown'] as const;
export const FOLLOW_UP_ACTIONS = ['none', 'more-support', 'case-conference', 'protection-transfer'] as const;

abstract class AboutArrival {
  @IsUUID() caseRef!: string;
  /** Counts the arrival and follow-up events of a case: the highest wins. */
  @IsInt() @Min(1) version!: number;
  @IsUUID() partnerId!: string;
  @IsISO8601() at!: string;
  static subjectOf(message: AboutArrival): string {
    return message.caseRef;
  }
}

/** The named caseworker met the person (docs/concepts/follow-up.md). */
export class ArrivalConfirmed extends AboutArrival {
  static readonly type: string = 'arrival.confirmed';
  static readonly version: number = 1;
  @IsIn(['safe', 'concern']) condition!: 'safe' | 'concern';
  @IsBoolean() handoverAccepted!: boolean;
  /** Of several on the return, not all came. */
  @IsOptional() @IsBoolean() somebodyMissing?: boolean;
}

/** No arrival goes on record: not met, T-10 passed without a word, met and not taken over, or met although the journey was called off. */
export class ArrivalMissed extends AboutArrival {
  static readonly type: string = 'arrival.missed';
  static readonly version: number = 1;
  @IsIn(['not-met', 'no-answer', 'handover-refused', 'met-unawaited']) cause!:
    | 'not-met'
    | 'no-answer'
    | 'handover-refused'
    | 'met-unawaited';
  /** The partner did not take her over, and something worries it. */
  @IsOptional() @IsIn(['concern']) condition?: 'concern';
  /** Of several on the return, not all came. */
  @IsOptional() @IsBoolean() somebodyMissing?: boolean;
}

export class FollowUpRecorded extends AboutArrival {
  static readonly type: string = 'follow-up.recorded';
  static readonly version: number = 1;
  @IsUUID() followUpId!: string;
  /** Months after arrival, 0 for the extra ones of T-11. */
  @IsInt() @Min(0) month!: number;
  @IsBoolean() adverse!: boolean;
  /** Nobody saw or heard the person: it is no sign of her. */
  @IsOptional() @IsBoolean() notReached?: boolean;
  /** Nor at the visit before. */
  @IsOptional() @IsBoolean() secondInARow?: boolean;
  /** More is known than that nobody answered: others may say what became of somebody who cannot be reached. */
  @IsOptional() @IsBoolean() signsOfDanger?: boolean;
  /** Harm, a threat, contact by traffickers or signs of re-trafficking: more than that nobody knows. Marks the destination. */
  @IsOptional() @IsBoolean() harm?: boolean;
  /** With `retrafficking`, only where the visit tells of danger. */
  @IsOptional() @IsIn(SAFETIES) safety?: (typeof SAFETIES)[number];
  @IsOptional() @IsIn(TRAFFICKING_SIGNS) retrafficking?: (typeof TRAFFICKING_SIGNS)[number];
  /** What the partner says has to happen next. */
  @IsOptional() @IsIn(FOLLOW_UP_ACTIONS) action?: (typeof FOLLOW_UP_ACTIONS)[number];
  /** The plan has no further follow-up. */
  @IsBoolean() last!: boolean;
  /** The person ended monitoring (CN-05). */
  @IsBoolean() stopped!: boolean;
}

export class FollowUpOverdue extends AboutArrival {
  static readonly type: string = 'follow-up.overdue';
  static readonly version: number = 1;
  @IsUUID() followUpId!: string;
  @IsISO8601() dueAt!: string;
  @IsOptional() @IsBoolean() secondInARow?: boolean;
}

/** Any partner that promised something says that the person is not safe. The alarm (AL-19) is a message of its own. */
export class ConcernRaised extends AboutArrival {
  static readonly type: string = 'concern.raised';
  static readonly version: number = 1;
  /** Whose word it is: whom to ask what happened. */
  @IsString() @Length(1, 64) organisation!: string;
  @IsIn(DANGERS) safety!: (typeof DANGERS)[number];
  /** Of several on the return, not all came. */
  @IsOptional() @IsBoolean() somebodyMissing?: boolean;
  @IsOptional() @IsIn(TRAFFICKING_SIGNS) retrafficking?: (typeof TRAFFICKING_SIGNS)[number];
  /** What the partner says has to happen next. */
  @IsOptional() @IsIn(FOLLOW_UP_ACTIONS) action?: (typeof FOLLOW_UP_ACTIONS)[number];
  /** Harm, a threat, contact by traffickers or signs of re-trafficking: more than that nobody knows. Marks the destination. */
  @IsOptional() @IsBoolean() harm?: boolean;
}

/** Asked when somebody is to have all that is known of them (GDPR 15): the support that was sought, and what was found after the return. */
export class FindingsQuestion {
  static readonly type: string = 'findings.of-case';
  static readonly version: number = 1;
  static subjectOf(message: FindingsQuestion): string {
    return message.caseRef;
  }
  @IsUUID() caseRef!: string;
  /** How many of the newest of each kind were told already. */
  @IsOptional() @IsInt() @Min(0) skip?: number;
}

/** Codes and times alone, in the order in which they were recorded; of more than fit, the newest that were not told yet. */
export class FindingsAnswer {
  /** Arrival, follow-ups and concerns. */
  @IsArray() @ArrayMaxSize(MOST_ON_RECORD) @IsObject({ each: true }) findings!: Record<string, unknown>[];
  /** What was needed, whom it was asked of, their questions with the answers, and their promises. */
  @IsArray() @ArrayMaxSize(MOST_ON_RECORD) @IsObject({ each: true }) support!: Record<string, unknown>[];
}
