import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ALERT_CODES, SEVERITIES } from '@safeguard/contracts';
import type { AlertCode, Severity } from '@safeguard/contracts';
import { CommaSeparated, Counter, Country, OneOf, OPTIONAL, PageQuery, QueryFlag, SomeOf, Uuid, Uuids } from '@safeguard/platform';
import { ALERT_KINDS, LISTS } from './incident.js';
import type { AlertList } from './incident.js';

const STATES = ['open', 'acknowledged', 'closed'] as const;
type AlertState = (typeof STATES)[number];

export class AlertPageDto extends PageQuery {
  /** Only the alerts of the incidents that are open, acknowledged or ended, or only routine news. An incident is on one list. */
  @OneOf(LISTS, OPTIONAL) list?: AlertList;
  /** Comma-separated. Without `list`, defaults to open and acknowledged. */
  @SomeOf(STATES, { optional: true, maxItems: 3, repeats: true }) @CommaSeparated() state?: AlertState[];
  @OneOf(SEVERITIES, OPTIONAL) minSeverity?: Severity;
  /** Comma-separated. */
  @SomeOf(ALERT_CODES, { optional: true, maxItems: 30, repeats: true }) @CommaSeparated() code?: AlertCode[];
  @Country(OPTIONAL) country?: string;
  @Uuid(OPTIONAL) caseRef?: string;
  /** Only alerts to which the caller has subscribed in the application. */
  @QueryFlag() subscribed?: boolean;
}

export class AlertAcknowledgementDto {
  /** The `version` that you last read. A grouped alert stays open for the cases added to it since. */
  @Counter(1, OPTIONAL) versionSeen?: number;
  /** The other alerts of the same incident that you have read. They are acknowledged too; any later alert stays open. */
  @Uuids(100, OPTIONAL) alsoSeen?: string[];
}

export class AlertView {
  @ApiProperty({ format: 'uuid' }) alertId!: string;
  @ApiProperty() version!: number;
  @ApiProperty({ enum: ALERT_CODES }) code!: AlertCode;
  @ApiProperty({ enum: SEVERITIES }) severity!: Severity;
  /** The alerts that belong to one incident share this value. */
  @ApiProperty() incident!: string;
  /** A `lasting` alert ends with its cause, and an `event` with its acknowledgement. `activity` is routine news. */
  @ApiProperty({ enum: ALERT_KINDS }) kind!: (typeof ALERT_KINDS)[number];
  /** The state for the caller. Each organisation and each invited professional acknowledges for itself. */
  @ApiProperty({ enum: STATES }) state!: AlertState;
  @ApiProperty({ format: 'uuid', nullable: true, type: String }) caseRef!: string | null;
  @ApiProperty({ nullable: true, type: String }) country!: string | null;
  @ApiProperty({ format: 'date-time', nullable: true, type: String }) dueAt!: Date | null;
  /** The codes that explain the alert. */
  @ApiProperty({ isArray: true, type: String }) reasons!: readonly string[];
  @ApiProperty({ format: 'date-time' }) raisedAt!: Date;
  /** The latest new report of the same cause while the alert was open. */
  @ApiProperty({ format: 'date-time', nullable: true, type: String }) reportedAgainAt!: Date | null;
  @ApiProperty({ format: 'date-time', nullable: true, type: String }) acknowledgeBy!: Date | null;
  @ApiProperty({ format: 'date-time', nullable: true, type: String }) acknowledgedAt!: Date | null;
  @ApiProperty({ nullable: true, type: String }) acknowledgedOrganisation!: string | null;
  /**
   * Whether the alert is open and the caller can acknowledge it. For a caller who can only mark it as noted, this is false if their
   * organisation has done so.
   */
  @ApiProperty() mayAcknowledge!: boolean;
  @ApiProperty({ format: 'date-time', nullable: true, type: String }) closedAt!: Date | null;
  /** The role to which the alert was escalated when it was not acknowledged in time. */
  @ApiProperty({ nullable: true, type: String }) escalatedTo!: string | null;
  /** Whether the last escalation came before the deadline, because no recipient could be reached. */
  @ApiProperty() escalatedAtOnce!: boolean;
  /** Whether the alert escalates at `acknowledgeBy`. False once any recipient who can resolve it has acknowledged it. */
  @ApiProperty() escalates!: boolean;
  /**
   * The number of alerts that this alert represents. Many similar alerts within minutes are grouped into one, and listed as its members.
   */
  @ApiProperty() count!: number;
  /** The grouped alert of which this one is a member. */
  @ApiProperty({ format: 'uuid', nullable: true, type: String }) groupId!: string | null;
}

export class AlertPage {
  @ApiProperty({ isArray: true, type: AlertView }) items!: readonly AlertView[];
  /** Absent on the last page. */
  @ApiPropertyOptional() nextCursor?: string;
}
