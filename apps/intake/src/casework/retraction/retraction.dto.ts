import { ApiProperty } from '@nestjs/swagger';
import { IsReasons } from '@safeguard/platform';
import { IsIn, IsString, IsUUID } from 'class-validator';

/** Reasons why an action should never have been recorded. A change of mind is a new action, not a retraction. */
export const RETRACTION_REASONS = ['wrong-case', 'recorded-twice', 'wrong-file', 'did-not-happen', 'wrong-details'] as const;

export class RetractionDto {
  @ApiProperty({ format: 'uuid' })
  @IsUUID()
  actId!: string;

  @ApiProperty({ enum: RETRACTION_REASONS })
  @IsIn(RETRACTION_REASONS)
  reason!: (typeof RETRACTION_REASONS)[number];

  @ApiProperty({ minLength: 20, maxLength: 4000 })
  @IsString()
  @IsReasons(20, 4000)
  explanation!: string;
}
