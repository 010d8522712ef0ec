import { Column, Entity, PrimaryColumn } from 'typeorm';

/** A partner's report that a returned person may be in danger. */
@Entity('concern')
export class Concern {
  @PrimaryColumn('uuid', { name: 'concern_id' })
  concernId!: string;

  @Column('uuid', { name: 'case_ref' })
  caseRef!: string;

  @Column('text')
  safety!: string;

  @Column('text')
  retrafficking!: string;

  @Column('text', { name: 'recorded_by' })
  recordedBy!: string;

  /** For a partner without an account: who reported it, and how. */
  @Column('jsonb', { name: 'recorded_for', nullable: true })
  recordedFor!: object | null;

  @Column('timestamptz', { name: 'recorded_at' })
  recordedAt!: Date;
}
