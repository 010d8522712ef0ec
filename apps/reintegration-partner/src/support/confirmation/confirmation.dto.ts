import { ApiProperty, ApiPropertyOptional, IntersectionType } from '@nestjs/swagger';
import { DECLINE_REASONS, IsDay, SERVICE_CODES, SUPPORT_CONDITIONS } from '@safeguard/contracts';
import type { DeclineReason, ServiceCode, SupportCondition } from '@safeguard/contracts';
import { Type } from 'class-transformer';
import {
  ArrayMaxSize,
  ArrayNotEmpty,
  ArrayUnique,
  IsArray,
  IsBoolean,
  IsIn,
  IsOptional,
  IsString,
  IsUUID,
  Length,
  Matches,
  ValidateNested,
} from 'class-validator';
import { ToldDto } from '../arrival/arrival.dto.js';

export const ON_BEHALF_CHANNELS = ['phone', 'paper', 'in-person'] as const;

/** A partner without an account answers through a liaison (docs/concepts/support.md). */
export class OnBehalfDto {
  @ApiProperty({ format: 'uuid' }) @IsUUID() partnerId!: string;
  /** Who of the partner said it. */
  @ApiProperty({ maxLength: 120 }) @IsString() @Length(1, 120) saidBy!: string;
  @ApiProperty({ enum: ON_BEHALF_CHANNELS }) @IsIn(ON_BEHALF_CHANNELS) channel!: (typeof ON_BEHALF_CHANNELS)[number];
  @ApiPropertyOptional({ example: '+373 00 000000' }) @IsOptional() @Matches(/^\+?[0-9 ()/-]{4,30}$/) numberCalled?: string;
  /** Reference of the document on file. */
  @ApiPropertyOptional({ maxLength: 120 }) @IsOptional() @IsString() @Length(1, 120) document?: string;
}

/** Confirming declares that nothing of the conflicts of interest (docs/concepts/support.md) applies in this case. */
export class ConfirmationDto {
  @ApiProperty({ enum: SERVICE_CODES, isArray: true })
  @IsArray()
  @ArrayNotEmpty()
  @ArrayMaxSize(40)
  @ArrayUnique()
  @IsIn(SERVICE_CODES, { each: true })
  services!: ServiceCode[];
  /** First and last day of arrival that are covered; at least the planned weeks' window. */
  @ApiProperty({ format: 'date' }) @IsDay() coversFrom!: string;
  @ApiProperty({ format: 'date' }) @IsDay() coversTo!: string;
  /** Named caseworker and alternate of the partner, reachable from now until 14 days after arrival. */
  @ApiPropertyOptional({ maxLength: 120 }) @IsOptional() @IsString() @Length(1, 120) caseworker?: string;
  @ApiPropertyOptional({ maxLength: 120 }) @IsOptional() @IsString() @Length(1, 120) alternate?: string;
  @ApiPropertyOptional({ enum: SUPPORT_CONDITIONS, isArray: true })
  @IsOptional()
  @IsArray()
  @ArrayMaxSize(10)
  @ArrayUnique()
  @IsIn(SUPPORT_CONDITIONS, { each: true })
  conditions?: SupportCondition[];
  @ApiPropertyOptional() @IsOptional() @IsBoolean() conflictOfInterest?: boolean;
  @ApiPropertyOptional({ type: OnBehalfDto }) @IsOptional() @ValidateNested() @Type(() => OnBehalfDto) onBehalf?: OnBehalfDto;
}

export class DeclineDto {
  @ApiProperty({ enum: DECLINE_REASONS }) @IsIn(DECLINE_REASONS) reason!: DeclineReason;
  /** Absent: all that was asked for. */
  @ApiPropertyOptional({ enum: SERVICE_CODES, isArray: true })
  @IsOptional()
  @IsArray()
  @ArrayNotEmpty()
  @ArrayMaxSize(40)
  @ArrayUnique()
  @IsIn(SERVICE_CODES, { each: true })
  services?: ServiceCode[];
  @ApiPropertyOptional({ type: OnBehalfDto }) @IsOptional() @ValidateNested() @Type(() => OnBehalfDto) onBehalf?: OnBehalfDto;
}

export class WithdrawalDto {
  @ApiProperty({ enum: DECLINE_REASONS }) @IsIn(DECLINE_REASONS) reason!: DeclineReason;
  @ApiPropertyOptional({ type: OnBehalfDto }) @IsOptional() @ValidateNested() @Type(() => OnBehalfDto) onBehalf?: OnBehalfDto;
}

export class SeenDto {
  /** `confirmation.doubt.seen` of the request as it was read; needed only for a promise in doubt. */
  @ApiPropertyOptional({ maxLength: 64 }) @IsOptional() @Matches(/^\w{1,64}$/) seen?: string;
}

export class ToldAgainDto extends IntersectionType(ToldDto, SeenDto) {}

/** What a partner is told of its own confirmation. */
export class ConfirmationView {
  @ApiProperty({ format: 'uuid' }) confirmationId!: string;
  @ApiProperty({ format: 'uuid' }) supportRequestId!: string;
  @ApiProperty({ format: 'uuid' }) caseRef!: string;
  @ApiProperty({ enum: ['standing', 'awaiting-call-back'] }) state!: 'standing' | 'awaiting-call-back';
  @ApiProperty({ enum: SERVICE_CODES, isArray: true }) services!: readonly ServiceCode[];
  @ApiProperty({ format: 'date' }) coversFrom!: string;
  @ApiProperty({ format: 'date' }) coversTo!: string;
  /** Holds case management and leads. */
  @ApiProperty() lead!: boolean;
  @ApiProperty({ format: 'date-time' }) validUntil!: string;
  /** Lapses then unless it is re-affirmed. */
  @ApiProperty({ format: 'date-time', nullable: true, type: String }) reaffirmBy!: string | null;
}
