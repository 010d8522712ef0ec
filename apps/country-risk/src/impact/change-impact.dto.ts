import { ApiProperty } from '@nestjs/swagger';
import type { ChangeImpact } from './change-impact.js';

export const CHANGED_RETURNS = {
  description: 'Open returns whose review result would change, those in transit through a country included; rounded up to fives',
};
export const SUSPENDED_APPROVALS = {
  type: Number,
  nullable: true,
  description: 'Approvals that would be suspended, rounded up to fives. Any change of result suspends. null: intake did not answer',
};

export class ChangeImpactView implements ChangeImpact {
  @ApiProperty(CHANGED_RETURNS) changedReturns!: number;
  @ApiProperty(SUSPENDED_APPROVALS) suspendedApprovals!: number | null;
}
