import {
  ArrayMaxSize,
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
import { Message } from './message.js';
import { ListOf } from './nested-fields.js';
import { IsCountryCode } from './validators.js';
import { ALERT_CODES } from './vocabulary/alerts.js';
import { SEVERITIES } from './vocabulary/alerts/declaration.js';
import type { AlertCode } from './vocabulary/alerts.js';
import type { Severity } from './vocabulary/alerts/declaration.js';

/** The maximum number of audience entries of one alert. */
export const MAX_AUDIENCE = 20;

/**
 * The recipients to notify: a role, everywhere or in one organisation. For a role of `INVITED_AS`, it names one account by its
 * `accountPseudonym`.
 */
export class Audience {
  @IsString() @Length(1, 40) role!: string;
  @IsOptional() @IsString() @Length(1, 64) organisation?: string;
  @IsOptional() @Matches(/^[0-9a-f]{16}$/) account?: string;
}

/**
 * Reports an alert condition. The service that owns the cause sends it (docs/concepts/alerts.md). Notification groups, delivers and
 * escalates alerts, but derives none itself.
 */
export class AttentionRaised extends Message {
  static readonly type: string = 'attention.raised';
  static subjectOf(message: AttentionRaised): string {
    return message.dedupeKey;
  }
  @IsIn(ALERT_CODES) code!: AlertCode;
  @IsIn(SEVERITIES) severity!: Severity;
  /** Identifies the alert. Raising the same key again changes nothing while the alert is open. */
  @IsString() @Length(1, 120) dedupeKey!: string;
  /** Marks a new report of the same cause. An open alert shows it. An acknowledged alert is raised again, at most every 15 minutes. */
  @IsOptional() @IsBoolean() callsAgain?: boolean;
  @IsOptional() @IsUUID() caseRef!: string | null;
  @IsOptional() @IsCountryCode() country!: string | null;
  @IsOptional() @IsISO8601() dueAt!: string | null;
  @ListOf(Audience, MAX_AUDIENCE) audience!: Audience[];
  /** The authority that owns the case, within which the alert escalates. Omitted if there is none. */
  @IsOptional() @IsString() @Length(1, 64) authority?: string | null;
  /** Codes that explain it (SG-xx, SV-xx, G-xx). */
  @IsArray() @ArrayMaxSize(60) @Matches(/^[A-Za-z0-9-]{1,40}$/, { each: true }) reasons!: string[];
  @IsISO8601() at!: string;
}

/** Reports that the cause is gone, which closes its alert. */
export class AttentionCleared extends Message {
  static readonly type: string = 'attention.cleared';
  static subjectOf(message: AttentionCleared): string {
    return message.dedupeKey;
  }
  @IsString() @Length(1, 120) dedupeKey!: string;
  @IsISO8601() at!: string;
}

abstract class AboutAlert extends Message {
  @IsUUID() alertId!: string;
  @IsInt() @Min(1) version!: number;
  @IsIn(ALERT_CODES) code!: AlertCode;
  @IsIn(SEVERITIES) severity!: Severity;
  @IsOptional() @IsUUID() caseRef!: string | null;
  @IsOptional() @IsCountryCode() country!: string | null;
  @ListOf(Audience, MAX_AUDIENCE) audience!: Audience[];
  @IsISO8601() at!: string;
  static subjectOf(message: AboutAlert): string {
    return message.alertId;
  }
}

export class AlertRaised extends AboutAlert {
  static readonly type: string = 'alert.raised';
}

export class AlertAcknowledged extends AboutAlert {
  static readonly type: string = 'alert.acknowledged';
}

export class AlertEscalated extends AboutAlert {
  static readonly type: string = 'alert.escalated';
  @IsString() @Length(1, 40) to!: string;
}
