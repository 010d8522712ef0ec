import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { EVIDENCE_OUTCOMES, SERVICE_CODES } from '@safeguard/contracts';
import type { EvidenceOutcome, ServiceCode } from '@safeguard/contracts';
import { Flag, OneOf, OPTIONAL, Parts, Text } from '@safeguard/platform';
import { Transform } from 'class-transformer';
import { ArrayNotEmpty, IsIn, IsOptional } from 'class-validator';
import { RISKS } from '../../person/facts/reported-risks.js';
import { MEASURE_DEADLINES, MEASURE_TAKERS } from '../../vault/identity-vault/encrypted-values.js';
import type { SafetyMeasure } from '../../vault/identity-vault/encrypted-values.js';
import { trimmed } from '../trimmed.js';

const ANY_RISK = [...RISKS, 'recruitedInReturnRegion', 'other'];

export class SafetyMeasureDto {
  @OneOf(ANY_RISK) risk!: SafetyMeasure['risk'];
  /** What is done about the risk. No partner reads it. */
  @Text(1000, { minLength: 10 }) @Transform(trimmed) measure!: string;
  @OneOf(MEASURE_TAKERS) takenBy!: SafetyMeasure['takenBy'];
  /** Required for a partner's measure. The service is requested, and a partner must confirm it before the approval. */
  @ApiPropertyOptional({ enum: SERVICE_CODES, enumName: 'ServiceCode' }) @IsOptional() @IsIn(SERVICE_CODES) service?: ServiceCode;
  @OneOf(MEASURE_DEADLINES) due!: SafetyMeasure['due'];
  /** Whether the person agreed to the measure. */
  @Flag() isAgreed!: boolean;
  /** The lead partner reads this in the handover, if the person agreed to the measure and gave consent CN-04. Do not name the risk. */
  @Text(500, OPTIONAL) @Transform(trimmed) noteForPartner?: string;
}

export class SafetyPlanDto {
  /** `adverse` says that the measures cannot make the return safe. It holds the return, and requests no service. */
  @OneOf(EVIDENCE_OUTCOMES) outcome!: EvidenceOutcome;

  /** A favourable plan has at least one for each reported risk. */
  @Parts(SafetyMeasureDto, 40)
  @ArrayNotEmpty()
  measures!: SafetyMeasureDto[];
}

export class SafetyMeasureView {
  /** Null for monitors, like `measure`, `isAgreed` and `noteForPartner`. */
  @ApiProperty({ type: String, nullable: true }) risk!: string | null;
  @ApiProperty({ type: String, nullable: true }) measure!: string | null;
  @ApiProperty({ enum: MEASURE_TAKERS }) takenBy!: SafetyMeasure['takenBy'];
  @ApiProperty({ type: String, nullable: true }) service!: string | null;
  @ApiProperty({ enum: MEASURE_DEADLINES }) due!: SafetyMeasure['due'];
  @ApiProperty({ type: Boolean, nullable: true }) isAgreed!: boolean | null;
  @ApiProperty({ type: String, nullable: true }) noteForPartner!: string | null;
  /** Whether a partner has confirmed the service. Null without a service, or for a reader who is not shown the support. */
  @ApiProperty({ type: Boolean, nullable: true }) isConfirmed!: boolean | null;
  /** The partner's latest report after the arrival. Null if there is none. */
  @ApiProperty({ type: Boolean, nullable: true }) isInPlace!: boolean | null;
}

class WrittenPlanView {
  @ApiProperty({ format: 'uuid' }) evidenceId!: string;
  @ApiProperty({ enum: EVIDENCE_OUTCOMES }) outcome!: EvidenceOutcome;
  @ApiProperty({ format: 'date-time' }) writtenAt!: string;
  @ApiProperty({ type: [SafetyMeasureView] }) measures!: readonly SafetyMeasureView[];
}

export class SafetyPlanView {
  /** The reported risks that the next plan must answer. */
  @ApiProperty({ type: [String] }) risks!: readonly string[];
  /** The newest plan that was written here and not retracted. */
  @ApiProperty({ type: WrittenPlanView, nullable: true }) plan!: WrittenPlanView | null;
}
