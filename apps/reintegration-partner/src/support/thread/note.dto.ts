import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsDay, SUPPORT_CONDITIONS } from '@safeguard/contracts';
import type { SupportCondition } from '@safeguard/contracts';
import { Type } from 'class-transformer';
import { IsIn, IsInt, IsOptional, Max, Min, ValidateNested } from 'class-validator';
import { OnBehalfDto } from '../confirmation/confirmation.dto.js';
import { NoteDto } from '../support-request/support-request.dto.js';
import { NOTE_ANSWERS, QUESTIONS } from './note.js';
import type { NoteAnswer, Question } from './note.js';

export class QuestionDto {
  @ApiProperty({ enum: QUESTIONS }) @IsIn(QUESTIONS) question!: Question;
  @ApiPropertyOptional({ type: OnBehalfDto }) @IsOptional() @ValidateNested() @Type(() => OnBehalfDto) onBehalf?: OnBehalfDto;
}

/** Not on these days or not for so many, but like this: everything that was asked for, on other terms. */
export class CounterOfferDto {
  /** First and last day of arrival that the partner could cover. */
  @ApiProperty({ format: 'date' }) @IsDay() coversFrom!: string;
  @ApiProperty({ format: 'date' }) @IsDay() coversTo!: string;
  /** People it could take. */
  @ApiProperty({ minimum: 1 }) @IsInt() @Min(1) @Max(100) persons!: number;
  @ApiPropertyOptional({ type: OnBehalfDto }) @IsOptional() @ValidateNested() @Type(() => OnBehalfDto) onBehalf?: OnBehalfDto;
}

export class NoteAnswerDto {
  /** To a question `yes`, `no` or `not-known`; to a counter-offer `accepted` or `refused`. */
  @ApiProperty({ enum: NOTE_ANSWERS }) @IsIn(NOTE_ANSWERS) answer!: NoteAnswer;
}

export class AuthorityNoteDto extends NoteDto {
  @ApiProperty({ format: 'uuid' }) partnerId!: string;
  /** `accepted`: waits for the revision with these days and people, and is confirmed with it. */
  @ApiProperty({ enum: ['open', 'answered', 'accepted', 'honoured', 'lapsed'] }) state!: string;
}

export class NoteList {
  @ApiProperty({ isArray: true, type: AuthorityNoteDto }) items!: readonly AuthorityNoteDto[];
  /** On which partners have said yes: the authority sees to them. */
  @ApiProperty({ isArray: true, enum: SUPPORT_CONDITIONS }) conditions!: readonly SupportCondition[];
}

export class NoteView {
  @ApiProperty({ format: 'uuid' }) noteId!: string;
}
