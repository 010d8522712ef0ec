import { Column, Entity, PrimaryColumn } from 'typeorm';

/** A retracted note no longer counts in reviews. */
@Entity('region_note_retraction')
export class RegionNoteRetraction {
  @PrimaryColumn('uuid', { name: 'region_note_id' })
  noteId!: string;

  @Column('text')
  reason!: string;

  @Column('text', { name: 'retracted_by' })
  retractedBy!: string;

  @Column('timestamptz', { name: 'retracted_at' })
  retractedAt!: Date;
}
