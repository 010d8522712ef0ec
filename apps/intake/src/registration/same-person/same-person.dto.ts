import { ApiProperty } from '@nestjs/swagger';
import { IsReasons } from '@safeguard/platform';
import { Type } from 'class-transformer';
import { ArrayMaxSize, IsArray, IsIn, IsString, IsUUID, Length, ValidateNested } from 'class-validator';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { EARLIER_OUTCOMES } from './linked-case.js';
import type { EarlierOutcome } from './linked-case.js';

export class NamedFileDto {
  /** `fileRef` of `relatedFiles` in the case. */
  @ApiProperty({ format: 'uuid' }) @IsUUID() fileRef!: string;
  /** How that file stands now, said by whoever looked: a refusal is not overlooked. */
  @ApiProperty({ enum: EARLIER_OUTCOMES }) @IsIn(EARLIER_OUTCOMES) outcome!: EarlierOutcome;
  /** `questions` of that file as it was read: the answer holds for what was open then, and for nothing that came later. */
  @ApiProperty({ maxLength: 64 }) @IsString() @Length(1, 64) questions!: string;
}

export class EarlierFilesReviewDto {
  /** None where no other file matters any more: whichever still does must be named. */
  @ApiProperty({ type: [NamedFileDto], maxItems: 100 })
  @IsArray()
  @ArrayMaxSize(100)
  @ValidateNested({ each: true })
  @Type(() => NamedFileDto)
  files!: NamedFileDto[];

  /** Why this return may go on in spite of them. */
  @ApiProperty({ minLength: 20, maxLength: 4000 })
  @IsString()
  @IsReasons(20, 4000)
  reasons!: string;
}

export class ReviewedFilesDto extends ActAnswerDto {
  /** More files wait than were shown: this review is kept, the halt stands, and `relatedFiles` now shows the next. */
  @ApiProperty() furtherFiles!: boolean;
}
