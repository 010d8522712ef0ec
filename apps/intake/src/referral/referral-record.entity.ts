import { Column, Entity, PrimaryColumn } from 'typeorm';

/** One entry of a referral file. `record/record-kinds.ts` declares the kinds. */
@Entity('referral_record')
export class StoredRecord {
  @PrimaryColumn('uuid', { name: 'record_id' })
  recordId!: string;

  @Column('uuid', { name: 'referral_id' })
  referralId!: string;

  @Column('integer')
  position!: number;

  @Column('text')
  kind!: string;

  @Column('jsonb')
  facts!: object;

  @Column('bytea', { nullable: true })
  sealed!: Buffer | null;

  @Column('text', { array: true })
  readers!: string[];

  @Column('text', { name: 'recorded_by' })
  recordedBy!: string;

  @Column('text')
  organisation!: string;

  @Column('text')
  role!: string;

  @Column('timestamptz', { name: 'happened_at' })
  happenedAt!: Date;

  @Column('timestamptz', { name: 'recorded_at' })
  recordedAt!: Date;
}
