import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsInstant } from '@safeguard/platform';
import { Type } from 'class-transformer';
import { IsBoolean, IsIn, IsOptional, IsString, Length, Matches, ValidateNested } from 'class-validator';
import { ARRIVAL_CONDITIONS } from './arrival-condition.js';
import type { ArrivalCondition } from './arrival-condition.js';

/** Who of a partner without an account told it to the liaison, and how (docs/concepts/support.md). */
export class ToldDto {
  @ApiProperty({ maxLength: 120 }) @IsString() @Length(1, 120) saidBy!: string;
  @ApiProperty({ enum: ['phone', 'paper', 'in-person'] }) @IsIn(['phone', 'paper', 'in-person']) channel!: string;
  @ApiPropertyOptional() @IsOptional() @Matches(/^\+?[0-9 ()/-]{4,30}$/) numberCalled?: string;
  @ApiPropertyOptional({ maxLength: 120 }) @IsOptional() @IsString() @Length(1, 120) document?: string;
}

export class ArrivalDto {
  @ApiProperty({ enum: ARRIVAL_CONDITIONS }) @IsIn(ARRIVAL_CONDITIONS) condition!: ArrivalCondition;
  /** When the caseworker met the person, or stopped waiting. With offset. */
  @ApiProperty({ format: 'date-time' })
  @IsInstant()
  at!: string;
  /**
   * The partner took over the case; yes unless said otherwise, except for a `concern` after a refused handover. Where it did not, nobody
   * looks after the person: as `not-met`.
   */
  @ApiPropertyOptional() @IsOptional() @IsBoolean() handoverAccepted?: boolean;
  /** Of several on the return, not all came. It makes `safe` a `concern`; visits are planned for who is there. */
  @ApiPropertyOptional({ default: false }) @IsOptional() @IsBoolean() somebodyMissing?: boolean;
  @ApiPropertyOptional({ type: ToldDto }) @IsOptional() @ValidateNested() @Type(() => ToldDto) told?: ToldDto;
}

export class ArrivalView {
  @ApiProperty({ format: 'uuid' }) caseRef!: string;
  /** `called-off`: by the authority's record she is not there. `concern-raised`: the worry fits no awaited arrival. Both have raised the alarm. */
  @ApiProperty({ enum: ['confirmed', 'not-met', 'called-off', 'concern-raised'] }) state!: string;
  @ApiProperty({ enum: ARRIVAL_CONDITIONS }) condition!: ArrivalCondition;
  @ApiProperty({ format: 'date-time' }) at!: string;
  /** Due days of the follow-ups that are planned. */
  @ApiProperty({ isArray: true, type: String }) followUps!: readonly string[];
}
