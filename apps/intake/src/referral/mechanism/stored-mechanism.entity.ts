import { Column, Entity, PrimaryColumn } from 'typeorm';

/** A mechanism description that referrals were opened under. They keep this description when the installation's file changes. */
@Entity('referral_mechanism')
export class StoredMechanism {
  @PrimaryColumn('text')
  digest!: string;

  @Column('jsonb')
  description!: object;
}
