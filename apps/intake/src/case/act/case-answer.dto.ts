import { ApiProperty } from '@nestjs/swagger';
import { RETURN_STATES } from '@safeguard/contracts';
import type { ReturnState } from '@safeguard/contracts';

/** The state of a case after an action. */
export class CaseAnswerDto {
  @ApiProperty({ format: 'uuid' }) caseRef!: string;
  @ApiProperty({ minimum: 1 }) revision!: number;
  @ApiProperty({ enum: RETURN_STATES }) state!: ReturnState;
  /** Codes: G-xx, SG-xx, SV-xx, EV-xx, T-xx or a keyword. */
  @ApiProperty({ type: [String] }) reasons!: readonly string[];
}

export class ActAnswerDto extends CaseAnswerDto {
  @ApiProperty({ format: 'uuid' }) actId!: string;
}
