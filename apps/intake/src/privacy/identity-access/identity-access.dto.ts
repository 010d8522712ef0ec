import { ApiProperty } from '@nestjs/swagger';
import { OneOf, OPTIONAL, PageQuery } from '@safeguard/platform';
import { PERSONAL_ACTS, TRANSFER_GROUNDS } from '@safeguard/contracts';
import type { PersonalAct, TransferGround } from '@safeguard/contracts';

export class IdentityAccessQuery extends PageQuery {
  /** Filters the list to this action. If omitted, all actions are listed. */
  @OneOf(PERSONAL_ACTS, OPTIONAL) action?: PersonalAct;
}
export class IdentityAccessView {
  /** The number of the audit log entry that proves the access. */
  @ApiProperty() entry!: string;
  @ApiProperty({ type: Date }) at!: Date;
  @ApiProperty({ enum: PERSONAL_ACTS }) action!: string;
  @ApiProperty() actor!: string;
  @ApiProperty() organisation!: string;
  @ApiProperty({ type: [String] }) roles!: readonly string[];
  @ApiProperty({ format: 'uuid' }) caseRef!: string;
  @ApiProperty({ nullable: true, type: String }) purpose!: string | null;
  /** For a handover to a partner outside the EEA, the ground that was recorded at that time. */
  @ApiProperty({ enum: [...TRANSFER_GROUNDS, 'missing'], nullable: true }) transferGround!: TransferGround | 'missing' | null;
}
export class IdentityAccessPage {
  @ApiProperty({ isArray: true, type: IdentityAccessView }) items!: readonly IdentityAccessView[];
  @ApiProperty({ nullable: true, type: String }) next!: string | null;
}
