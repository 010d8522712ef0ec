import type { Facts } from '@safeguard/contracts';
import { Column, Entity, PrimaryColumn } from 'typeorm';

/** Which facts and evidence of a return came from a referral. It does not say from which. */
@Entity('referral_fill')
export class ReferralFill {
  @PrimaryColumn('uuid', { name: 'return_id' })
  returnId!: string;

  @Column('jsonb')
  facts!: Facts;

  @Column('uuid', { name: 'evidence_ids', array: true })
  evidenceIds!: string[];
}
