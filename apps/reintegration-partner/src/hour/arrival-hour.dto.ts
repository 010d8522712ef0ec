import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { IsIn, IsISO8601, IsOptional, Matches, ValidateNested } from 'class-validator';
import { OnBehalfDto } from '../confirmation/confirmation.dto.js';
import { HOUR_STATES } from './arrival-hour.js';
import type { HourState } from './arrival-hour.js';

/** The word of the partner that leads on an hour of arrival (domain reference 3.3). */
export class HourAnswerDto {
  /** The hour it is about, as the partner read it: another one that was planned meanwhile is another question. */
  @ApiProperty({ format: 'date-time' })
  @IsISO8601({ strict: true, strictSeparator: true })
  @Matches(/(Z|[+-]\d\d:?\d\d)$/, { message: 'arrivesAt must say its offset from UTC' })
  arrivesAt!: string;
  @ApiProperty({ enum: ['accepted', 'refused'] }) @IsIn(['accepted', 'refused']) answer!: 'accepted' | 'refused';
  @ApiPropertyOptional({ type: OnBehalfDto }) @IsOptional() @ValidateNested() @Type(() => OnBehalfDto) onBehalf?: OnBehalfDto;
}

export class ArrivalHourView {
  @ApiProperty({ format: 'date-time' }) arrivesAt!: string;
  @ApiProperty({ enum: HOUR_STATES }) state!: HourState;
}
