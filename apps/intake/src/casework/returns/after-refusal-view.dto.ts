import { ApiProperty } from '@nestjs/swagger';
import { PROTECTION_OUTCOMES } from '@safeguard/contracts';
import type { ProtectionOutcome } from '@safeguard/contracts';
import { ContactAttemptDto } from '../../travel/closing/closing.dto.js';

export class AfterRefusalView {
  /** The refusal referred the person for protection, so an outcome must be recorded. */
  @ApiProperty() isReferred!: boolean;
  @ApiProperty() isNotified!: boolean;
  /** The attempts to notify the person. Null unless it is recorded that the person cannot be reached. */
  @ApiProperty({ type: [ContactAttemptDto], nullable: true })
  failedAttempts!: readonly { readonly at: string; readonly way: string }[] | null;
  /** Null until it is recorded, and for readers who may not see all facts. */
  @ApiProperty({ enum: PROTECTION_OUTCOMES, nullable: true }) outcome!: ProtectionOutcome | null;
}
