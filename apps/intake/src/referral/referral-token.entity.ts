import { Column, Entity, PrimaryColumn } from 'typeorm';

/** A blind-index token of the referred person, computed in the same way as the tokens of people on returns. */
@Entity('referral_token')
export class ReferralToken {
  @PrimaryColumn('bigint')
  token!: string;

  @PrimaryColumn('uuid', { name: 'referral_id' })
  referralId!: string;

  @Column('boolean')
  identifying!: boolean;

  @Column('boolean')
  tentative!: boolean;
}
