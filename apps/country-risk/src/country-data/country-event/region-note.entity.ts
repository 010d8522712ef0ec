import { Column, Entity, PrimaryColumn } from 'typeorm';

/** An analyst's note on a country or one of its regions. */
@Entity('region_note')
export class RegionNote {
  @PrimaryColumn('uuid', { name: 'region_note_id' })
  noteId!: string;

  @Column('text')
  country!: string;

  /** Null for the whole country. */
  @Column('text', { nullable: true })
  region!: string | null;

  @Column('text')
  outcome!: string;

  @Column('date')
  dated!: string;

  @Column('text')
  summary!: string;

  @Column('text')
  source!: string;

  @Column('timestamptz', { name: 'recorded_at' })
  recordedAt!: Date;

  @Column('text', { name: 'recorded_by' })
  recordedBy!: string;

  @Column('text', { name: 'recorded_person', nullable: true })
  recordedPerson!: string | null;

  @Column('timestamptz', { name: 'confirmed_at', nullable: true })
  confirmedAt!: Date | null;

  @Column('text', { name: 'confirmed_by', nullable: true })
  confirmedBy!: string | null;

  @Column('text', { name: 'end_asked_by', nullable: true })
  endAskedBy!: string | null;

  @Column('text', { name: 'end_asked_person', nullable: true })
  endAskedPerson!: string | null;

  @Column('text', { name: 'end_asked_reason', nullable: true })
  endAskedReason!: string | null;

  @Column('timestamptz', { name: 'end_asked_at', nullable: true })
  endAskedAt!: Date | null;
}
