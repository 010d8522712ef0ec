import { Column, Entity, PrimaryColumn } from 'typeorm';

/** One analyst's confirmation that an edition is still the newest. It extends the edition once a second analyst has confirmed it too. */
@Entity('edition_extension')
export class EditionExtensionEntity {
  @PrimaryColumn('uuid', { name: 'edition_extension_id' }) extensionId!: string;
  @Column('text') publisher!: string;
  @Column('text') edition!: string;
  @Column('date', { name: 'reference_end' }) referenceEnd!: string;
  @Column('text', { array: true }) indicators!: string[];
  @Column('integer') months!: number;
  @Column('text') source!: string;
  @Column('text', { name: 'asked_by' }) askedBy!: string;
  @Column('text', { name: 'asked_person', nullable: true }) askedPerson!: string | null;
  @Column('timestamptz', { name: 'asked_at' }) askedAt!: Date;
  @Column('text', { name: 'confirmed_source', nullable: true }) confirmedSource!: string | null;
  @Column('text', { name: 'confirmed_by', nullable: true }) confirmedBy!: string | null;
  @Column('timestamptz', { name: 'confirmed_at', nullable: true }) confirmedAt!: Date | null;
}
