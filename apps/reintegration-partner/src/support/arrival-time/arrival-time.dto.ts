import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import type { SupportCondition } from '@safeguard/contracts';
import { IsInstant } from '@safeguard/platform';
import { Type } from 'class-transformer';
import { ArrayMaxSize, IsArray, IsIn, IsOptional, IsUUID, ValidateNested } from 'class-validator';
import { OnBehalfDto } from '../confirmation/confirmation.dto.js';
import { HOUR_CONDITIONS, HOUR_STATES } from './arrival-time.js';
import type { HourState } from './arrival-time.js';

/** The word of the partner that leads on an hour of arrival (docs/concepts/follow-up.md). */
export class HourAnswerDto {
  /** The hour it is about, as the partner read it: another one that was planned meanwhile is another question. */
  @ApiProperty({ format: 'date-time' })
  @IsInstant()
  arrivesAt!: string;
  @ApiProperty({ enum: ['accepted', 'refused'] }) @IsIn(['accepted', 'refused']) answer!: 'accepted' | 'refused';
  /** As the partner read them: a yes does not count for one that came meanwhile. */
  @ApiPropertyOptional({ enum: HOUR_CONDITIONS, isArray: true })
  @IsOptional()
  @IsArray()
  @ArrayMaxSize(HOUR_CONDITIONS.length)
  @IsIn(HOUR_CONDITIONS, { each: true })
  othersConditions?: SupportCondition[];
  /** The no that a yes takes back, as the partner read it; 412 where one stands that is not named. */
  @ApiPropertyOptional({ format: 'uuid', nullable: true, type: String }) @IsOptional() @IsUUID() refusalId?: string | null;
  @ApiPropertyOptional({ type: OnBehalfDto }) @IsOptional() @ValidateNested() @Type(() => OnBehalfDto) onBehalf?: OnBehalfDto;
}

export class ArrivalHourView {
  @ApiProperty({ format: 'date-time' }) arrivesAt!: string;
  /** In a request: that of the place of arrival, in which the hour is to be shown; null where it is not known. */
  @ApiPropertyOptional({ nullable: true, type: String, example: 'Asia/Tbilisi' }) timeZone?: string | null;
  @ApiProperty({ enum: HOUR_STATES }) state!: HourState;
  /** In a request, while the hour is refused: to be sent back with a yes. */
  @ApiPropertyOptional({ format: 'uuid', nullable: true, type: String }) refusalId?: string | null;
  /** In a request: what other promises for this return depend on, as far as it is about the hour. */
  @ApiPropertyOptional({ enum: HOUR_CONDITIONS, isArray: true }) othersConditions?: readonly SupportCondition[];
}
