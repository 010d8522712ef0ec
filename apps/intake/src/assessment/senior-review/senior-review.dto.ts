import { ApiProperty } from '@nestjs/swagger';
import { EVIDENCE_OUTCOMES, isSafeguardCode } from '@safeguard/contracts';
import type { EvidenceOutcome } from '@safeguard/contracts';
import { OneOf, Parts, Text } from '@safeguard/platform';
import { Transform } from 'class-transformer';
import { ArrayNotEmpty, ArrayUnique, ValidateBy } from 'class-validator';
import { trimmed } from '../trimmed.js';

const IS_SAFEGUARD = { validate: isSafeguardCode, defaultMessage: () => 'must be the code of a safeguard, such as SG-10' };

class SafeguardReasonsDto {
  @ApiProperty({ example: 'SG-10' })
  @ValidateBy({ name: 'evidence-safeguards', validator: IS_SAFEGUARD })
  safeguard!: string;

  @Text(4000, { minLength: 20 })
  @Transform(trimmed)
  reasons!: string;
}

export class SeniorReviewDto {
  /** `adverse` holds the return until a later review answers the same safeguards. */
  @OneOf(EVIDENCE_OUTCOMES) outcome!: EvidenceOutcome;

  /** The safeguards that the review answers. On a forced return, each needs its own reasons. */
  @Parts(SafeguardReasonsDto, 20)
  @ArrayNotEmpty()
  @ArrayUnique((answer?: SafeguardReasonsDto | null) => answer?.safeguard)
  answers!: SafeguardReasonsDto[];
}

class SafeguardReasonsView {
  @ApiProperty() safeguard!: string;
  /** Null if the caller may not read them, or their key is lost. */
  @ApiProperty({ type: String, nullable: true }) reasons!: string | null;
}

class SeniorReviewView {
  @ApiProperty({ format: 'uuid' }) evidenceId!: string;
  @ApiProperty({ enum: EVIDENCE_OUTCOMES }) outcome!: EvidenceOutcome;
  @ApiProperty({ format: 'date-time' }) writtenAt!: string;
  @ApiProperty({ type: [SafeguardReasonsView] }) answers!: readonly SafeguardReasonsView[];
}

export class SeniorReviewsView {
  /** The 50 newest reviews that were written here and not retracted, newest first. */
  @ApiProperty({ type: [SeniorReviewView] }) items!: readonly SeniorReviewView[];
}
