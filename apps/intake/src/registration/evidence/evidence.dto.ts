import { ApiProperty } from '@nestjs/swagger';
import { IsString, Length } from 'class-validator';
import { ActDto } from '../../case/act/act.dto.js';
import { CaseAnswerDto } from '../../case/act/case-answer.dto.js';

export class RetractEvidenceDto extends ActDto {
  /** Why the record no longer counts, such as a wrong case, a wrong file or a duplicate. Never name the person. */
  @ApiProperty({ minLength: 10, maxLength: 2000 })
  @IsString()
  @Length(10, 2000)
  reasons!: string;
}

export class RecordedEvidenceDto extends CaseAnswerDto {
  /** In the order in which the records were sent. */
  @ApiProperty({ type: [String] }) evidenceIds!: readonly string[];
}
