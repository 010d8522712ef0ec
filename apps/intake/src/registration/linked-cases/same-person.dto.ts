import { ApiProperty } from '@nestjs/swagger';
import { IsReasons } from '@safeguard/platform';
import { Type } from 'class-transformer';
import { ArrayMaxSize, IsArray, IsIn, IsString, IsUUID, Length, ValidateNested } from 'class-validator';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { EARLIER_OUTCOMES } from './linked-case.js';
import type { EarlierOutcome } from './linked-case.js';

export class NamedFileDto {
  /** The `fileRef` from the case's `relatedFiles`. */
  @ApiProperty({ format: 'uuid' }) @IsUUID() fileRef!: string;
  /** The linked case's current status, repeated by the reviewer so that a refusal is not overlooked. */
  @ApiProperty({ enum: EARLIER_OUTCOMES }) @IsIn(EARLIER_OUTCOMES) outcome!: EarlierOutcome;
  /** The linked case's `questions` token as the reviewer read it. The review covers only the questions that were open then. */
  @ApiProperty({ maxLength: 64 }) @IsString() @Length(1, 64) questions!: string;
}

export class EarlierFilesReviewDto {
  /** Every linked case that still needs review. Empty if there is none. */
  @ApiProperty({ type: [NamedFileDto], maxItems: 100 })
  @IsArray()
  @ArrayMaxSize(100)
  @ValidateNested({ each: true })
  @Type(() => NamedFileDto)
  files!: NamedFileDto[];

  /** Why this return may proceed despite the linked cases. */
  @ApiProperty({ minLength: 20, maxLength: 4000 })
  @IsString()
  @IsReasons(20, 4000)
  reasons!: string;
}

export class ReviewedFilesDto extends ActAnswerDto {
  /**
   * More linked cases await review than were shown. This review is stored, the hold remains, and `relatedFiles` now shows the next ones.
   */
  @ApiProperty() furtherFiles!: boolean;
}
