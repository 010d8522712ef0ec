import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { PROTECTION_OUTCOMES } from '@safeguard/contracts';
import type { ProtectionOutcome } from '@safeguard/contracts';
import { IsReasons } from '@safeguard/platform';
import { Type } from 'class-transformer';
import { ArrayMaxSize, ArrayMinSize, IsArray, IsIn, IsOptional, IsString, ValidateIf, ValidateNested } from 'class-validator';
import { ActDto } from '../../case/act/act.dto.js';
import { ContactAttemptDto } from '../closing/closing.dto.js';

export class ProtectionOutcomeDto extends ActDto {
  @ApiProperty({ enum: PROTECTION_OUTCOMES })
  @IsIn(PROTECTION_OUTCOMES)
  outcome!: ProtectionOutcome;

  /** Required if the outcome is `none`. */
  @ApiPropertyOptional({ minLength: 20, maxLength: 4000 })
  @ValidateIf(({ outcome, reasons }: ProtectionOutcomeDto) => outcome === 'none' || reasons !== undefined)
  @IsString()
  @IsReasons(20, 4000)
  reasons?: string;
}

export class UnreachableDto extends ActDto {
  /** The attempts to reach the person since the refusal, at different times. */
  @ApiProperty({ type: [ContactAttemptDto], minItems: 2, maxItems: 50 })
  @IsArray()
  @ArrayMinSize(2)
  @ArrayMaxSize(50)
  @ValidateNested({ each: true })
  @Type(() => ContactAttemptDto)
  attempts!: ContactAttemptDto[];

  @ApiPropertyOptional({ minLength: 20, maxLength: 4000 })
  @IsOptional()
  @IsString()
  @IsReasons(20, 4000)
  reasons?: string;
}
