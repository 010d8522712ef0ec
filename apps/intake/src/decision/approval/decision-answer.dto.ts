import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';

export class DecisionAnswerDto extends ActAnswerDto {
  /** The last required signature is in. */
  @ApiProperty() approved!: boolean;
  /** T-06: until when the second signature is awaited. */
  @ApiProperty({ type: String, format: 'date-time', nullable: true }) secondApprovalDueAt!: string | null;
}

export class ReconfirmationResultDto {
  @ApiProperty({ enum: ['reconfirmed', 'refused'] }) outcome!: 'reconfirmed' | 'refused';
  @ApiProperty({ format: 'uuid' }) caseRef!: string;
  /** Why not, as the problem that a single re-confirmation answers with. */
  @ApiPropertyOptional({ type: 'object', additionalProperties: true }) problem?: Record<string, unknown>;
}

export class ReconfirmationResultsDto {
  @ApiProperty({ type: [ReconfirmationResultDto] }) returns!: readonly ReconfirmationResultDto[];
}
