import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { FOLLOW_UP_ACTIONS, SAFETIES, SERVICE_CODES, TRAFFICKING_SIGNS } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import { IsInstant } from '@safeguard/platform';
import { Type } from 'class-transformer';
import { ArrayMaxSize, ArrayUnique, IsArray, IsIn, IsInt, IsOptional, Max, Min, ValidateNested } from 'class-validator';
import { ToldDto } from '../arrival/arrival.dto.js';
import { CONDITIONS_OF_LIFE, CONTACTS, DELIVERIES, LEGAL_STATES, WISHES } from './follow-up-findings.js';

type ConditionOfLife = (typeof CONDITIONS_OF_LIFE)[number];
type LegalState = (typeof LEGAL_STATES)[number];

export class DeliveredDto {
  @ApiProperty({ enum: SERVICE_CODES }) @IsIn(SERVICE_CODES) service!: ServiceCode;
  @ApiProperty({ enum: DELIVERIES }) @IsIn(DELIVERIES) delivered!: (typeof DELIVERIES)[number];
}

/** What is recorded at each follow-up (docs/concepts/follow-up.md). Coded throughout. */
export class FollowUpReportDto {
  @ApiProperty({ enum: CONTACTS }) @IsIn(CONTACTS) contact!: (typeof CONTACTS)[number];
  @ApiProperty({ enum: SAFETIES }) @IsIn(SAFETIES) safety!: (typeof SAFETIES)[number];
  @ApiProperty({ enum: TRAFFICKING_SIGNS }) @IsIn(TRAFFICKING_SIGNS) retrafficking!: (typeof TRAFFICKING_SIGNS)[number];
  @ApiPropertyOptional({ enum: CONDITIONS_OF_LIFE }) @IsOptional() @IsIn(CONDITIONS_OF_LIFE) housing?: ConditionOfLife;
  @ApiPropertyOptional({ enum: CONDITIONS_OF_LIFE }) @IsOptional() @IsIn(CONDITIONS_OF_LIFE) income?: ConditionOfLife;
  @ApiPropertyOptional({ enum: CONDITIONS_OF_LIFE }) @IsOptional() @IsIn(CONDITIONS_OF_LIFE) healthCare?: ConditionOfLife;
  @ApiPropertyOptional({ enum: CONDITIONS_OF_LIFE }) @IsOptional() @IsIn(CONDITIONS_OF_LIFE) psychosocial?: ConditionOfLife;
  @ApiPropertyOptional({ enum: CONDITIONS_OF_LIFE }) @IsOptional() @IsIn(CONDITIONS_OF_LIFE) school?: ConditionOfLife;
  @ApiPropertyOptional({ enum: LEGAL_STATES }) @IsOptional() @IsIn(LEGAL_STATES) documents?: LegalState;
  @ApiPropertyOptional({ enum: LEGAL_STATES }) @IsOptional() @IsIn(LEGAL_STATES) compensation?: LegalState;
  @ApiPropertyOptional({ enum: LEGAL_STATES }) @IsOptional() @IsIn(LEGAL_STATES) proceedings?: LegalState;
  @ApiPropertyOptional({ isArray: true, type: DeliveredDto })
  @IsOptional()
  @IsArray()
  @ArrayMaxSize(40)
  @ArrayUnique((each: DeliveredDto) => each.service)
  @ValidateNested({ each: true })
  @Type(() => DeliveredDto)
  services?: DeliveredDto[];
  /** The person's own rating, 1 to 5. */
  @ApiPropertyOptional({ minimum: 1, maximum: 5 }) @IsOptional() @IsInt() @Min(1) @Max(5) rating?: number;
  /** `stop` ends monitoring (CN-05). */
  @ApiPropertyOptional({ enum: WISHES }) @IsOptional() @IsIn(WISHES) wish?: (typeof WISHES)[number];
  @ApiPropertyOptional({ enum: FOLLOW_UP_ACTIONS }) @IsOptional() @IsIn(FOLLOW_UP_ACTIONS) action?: (typeof FOLLOW_UP_ACTIONS)[number];
  /** When the person was reached, with offset; left out: now. A report says nothing of a silence after this hour. */
  @ApiPropertyOptional({ format: 'date-time' }) @IsOptional() @IsInstant() happenedAt?: string;
  @ApiPropertyOptional({ type: ToldDto }) @IsOptional() @ValidateNested() @Type(() => ToldDto) told?: ToldDto;
}

class FollowedPersonDto {
  @ApiProperty({ enum: ['adult', 'child', 'unknown'] }) ageBand!: string;
  @ApiProperty({ nullable: true, type: String }) region!: string | null;
  @ApiProperty() dependants!: number;
}

export class FollowUpView {
  @ApiProperty({ format: 'uuid' }) followUpId!: string;
  @ApiProperty({ format: 'uuid' }) caseRef!: string;
  /** Where the partner finds whom it looks after, and how to reach them; null: it is not shown the request any more. */
  @ApiProperty({ format: 'uuid', nullable: true, type: String }) supportRequestId!: string | null;
  @ApiProperty({ example: 'SR-000123', nullable: true, type: String }) number!: string | null;
  /** For whom a liaison reports. */
  @ApiProperty({ format: 'uuid', nullable: true, type: String }) partnerId!: string | null;
  /** Months after arrival, 0 for the extra ones. */
  @ApiProperty() month!: number;
  @ApiProperty({ format: 'date-time' }) dueAt!: Date;
  /** Before it only danger and the wish for no more visits are taken. */
  @ApiProperty({ format: 'date-time' }) reportableFrom!: Date;
  /** `not-reached`: to say that the person was found after all; until a later one is reported or overdue, the last for 90 days. */
  @ApiProperty({ enum: ['planned', 'overdue', 'not-reached'] }) state!: string;
  /** What the partner has promised: whether it was given is asked too. */
  @ApiProperty({ enum: SERVICE_CODES, isArray: true }) services!: readonly ServiceCode[];
  @ApiProperty({ nullable: true, type: String }) country!: string | null;
  /** As in the request; null if the partner is no longer shown it. */
  @ApiProperty({ nullable: true, type: FollowedPersonDto }) person!: FollowedPersonDto | null;
  @ApiProperty({ format: 'date-time', nullable: true, type: String }) arrivedAt!: Date | null;
  /** As named in the partner's confirmation. */
  @ApiProperty({ nullable: true, type: String }) caseworker!: string | null;
}

export class FollowUpPage {
  @ApiProperty({ isArray: true, type: FollowUpView }) items!: readonly FollowUpView[];
  @ApiPropertyOptional() nextCursor?: string;
}

export class FollowUpReportView {
  @ApiProperty({ format: 'uuid' }) followUpId!: string;
  @ApiProperty() adverse!: boolean;
  /** Nothing more is planned. */
  @ApiProperty() last!: boolean;
  @ApiProperty() stopped!: boolean;
  /** No visit was left for the caller to report: the danger alone is on record, as this concern. */
  @ApiPropertyOptional({ format: 'uuid' }) concernId?: string;
}
