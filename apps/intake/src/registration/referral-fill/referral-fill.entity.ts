import type { Facts } from '@safeguard/contracts';
import { Column, Entity, PrimaryColumn } from 'typeorm';

/** Records which facts and evidence of a return came from a referral, without naming the referral. */
@Entity('referral_fill')
export class ReferralFill {
  @PrimaryColumn('uuid', { name: 'return_id' })
  returnId!: string;

  @Column('jsonb')
  facts!: Facts;

  @Column('uuid', { name: 'evidence_ids', array: true })
  evidenceIds!: string[];
}
