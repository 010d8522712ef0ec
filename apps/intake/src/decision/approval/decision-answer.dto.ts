import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';

export class DecisionAnswerDto extends ActAnswerDto {
  /** The last required signature has been given. */
  @ApiProperty() approved!: boolean;
  /** The deadline for the second signature (T-06). */
  @ApiProperty({ type: String, format: 'date-time', nullable: true }) secondApprovalDueAt!: string | null;
}

export class ReconfirmationResultDto {
  @ApiProperty({ enum: ['reconfirmed', 'refused'] }) outcome!: 'reconfirmed' | 'refused';
  @ApiProperty({ format: 'uuid' }) caseRef!: string;
  /** Why the reconfirmation was rejected, as the API problem that a single reconfirmation request would return. */
  @ApiPropertyOptional({ type: 'object', additionalProperties: true }) problem?: Record<string, unknown>;
}

export class ReconfirmationResultsDto {
  @ApiProperty({ type: [ReconfirmationResultDto] }) returns!: readonly ReconfirmationResultDto[];
}
