import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsInstant, IsReasons } from '@safeguard/platform';
import { Type } from 'class-transformer';
import { ArrayMaxSize, IsArray, IsIn, IsOptional, IsString, ValidateNested } from 'class-validator';
import { ActDto } from '../../case/act/act.dto.js';
import { CLOSING_REASON_CODES } from './closing-reason.js';
import type { ClosingReason } from './closing-reason.js';

export const CONTACT_METHODS = ['call', 'message', 'visit', 'relative-agreed', 'partner', 'post'] as const;

export class ContactAttemptDto {
  @ApiProperty({ format: 'date-time' })
  @IsInstant()
  at!: string;

  @ApiProperty({ enum: CONTACT_METHODS })
  @IsIn(CONTACT_METHODS)
  way!: (typeof CONTACT_METHODS)[number];
}

export class ClosingDto extends ActDto {
  @ApiProperty({ enum: CLOSING_REASON_CODES })
  @IsIn(CLOSING_REASON_CODES)
  reason!: ClosingReason;

  @ApiProperty({ minLength: 20, maxLength: 4000 })
  @IsString()
  @IsReasons(20, 4000)
  explanation!: string;

  /** The attempts to find the person, required for `untraceable` (T-14). */
  @ApiPropertyOptional({ type: [ContactAttemptDto] })
  @IsOptional()
  @IsArray()
  @ArrayMaxSize(50)
  @ValidateNested({ each: true })
  @Type(() => ContactAttemptDto)
  attempts?: ContactAttemptDto[];
}
