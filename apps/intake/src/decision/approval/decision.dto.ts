import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsReasons } from '@safeguard/platform';
import { Type } from 'class-transformer';
import {
  ArrayMaxSize,
  ArrayMinSize,
  ArrayUnique,
  IsArray,
  IsBoolean,
  IsIn,
  IsInt,
  IsOptional,
  IsString,
  IsUUID,
  Length,
  Matches,
  Min,
  ValidateNested,
} from 'class-validator';
import { ReadMarks } from '../../case/act/change-tokens.dto.js';

export const DECISION_OUTCOMES = ['approve', 'refuse'] as const;
export type DecisionOutcome = (typeof DECISION_OUTCOMES)[number];

export class AnswerDto {
  /** An advisory safeguard (SG-xx), a counted factor (RF-xx), or `question`: the one with which the proposal was sent back. */
  @ApiProperty({ example: 'RF-19' })
  @Matches(/^(SG-[0-9A-Z-]{2,20}|RF-[0-9]{2}\??|question)$/)
  code!: string;

  @ApiProperty({ minLength: 20, maxLength: 4000 })
  @IsString()
  @IsReasons(20, 4000)
  text!: string;
}

/**
 * A decision is the caller's own, taken now, through the caller's own account: it has no channel, no earlier time and
 * nobody it could be recorded for.
 */
export class DecisionDto {
  @ApiProperty({ enum: DECISION_OUTCOMES })
  @IsIn(DECISION_OUTCOMES)
  outcome!: DecisionOutcome;

  /** Why, in the words the person concerned will be given. */
  @ApiProperty({ minLength: 20, maxLength: 4000 })
  @IsString()
  @IsReasons(20, 4000)
  reasons!: string;

  /** With a refusal: asks the senior officers, lawyer and guardian to seek protection for the person (AL-65). */
  @ApiPropertyOptional()
  @IsOptional()
  @IsBoolean()
  referForProtection?: boolean;

  /** Approvals answer every open advisory safeguard and, from `elevated` on, every counted factor. */
  @ApiPropertyOptional({ type: [AnswerDto] })
  @IsOptional()
  @IsArray()
  @ArrayMaxSize(150)
  @ValidateNested({ each: true })
  @Type(() => AnswerDto)
  answers?: AnswerDto[];

  @ApiPropertyOptional({ maxLength: 200 })
  @IsOptional()
  @IsString()
  @Length(1, 200)
  document?: string;

  @ReadMarks()
  readMarks?: string[];
}

export class SecondApprovalDto {
  /** The second person's own reasons, not a copy of the first's. */
  @ApiProperty({ minLength: 20, maxLength: 4000 })
  @IsString()
  @IsReasons(20, 4000)
  reasons!: string;

  @ApiPropertyOptional({ maxLength: 200 })
  @IsOptional()
  @IsString()
  @Length(1, 200)
  document?: string;

  @ReadMarks()
  readMarks?: string[];
}

/** Sends a proposal back: its signature is taken back, and whoever proposes again answers. */
export class QuestionDto {
  @ApiProperty({ minLength: 20, maxLength: 4000 })
  @IsString()
  @IsReasons(20, 4000)
  question!: string;
}

export class ReconfirmationDto extends SecondApprovalDto {}

export class ReconfirmedReturnDto {
  @ApiProperty({ format: 'uuid' })
  @IsUUID()
  caseRef!: string;

  @ApiProperty({ minimum: 1 })
  @IsInt()
  @Min(1)
  revision!: number;

  @ApiProperty({ minLength: 20, maxLength: 4000 })
  @IsString()
  @IsReasons(20, 4000)
  reasons!: string;

  @ReadMarks()
  readMarks?: string[];
}

/** Several returns suspended by one cause, re-confirmed in one sitting: each opened, reasoned and judged by itself. */
export class ReconfirmationsDto {
  @ApiProperty({ type: [ReconfirmedReturnDto] })
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(50)
  @ArrayUnique(({ caseRef }: ReconfirmedReturnDto) => caseRef)
  @ValidateNested({ each: true })
  @Type(() => ReconfirmedReturnDto)
  returns!: ReconfirmedReturnDto[];
}
