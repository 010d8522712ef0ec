import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { ReadOrganizations } from './read-organizations.js';

/** An uploaded partner directory, from its preview until it is applied. */
@Entity('partner_import')
export class PartnerImport {
  @PrimaryColumn('uuid', { name: 'partner_import_id' })
  importId!: string;

  @Column('text')
  checksum!: string;

  @Column('jsonb')
  content!: ReadOrganizations;

  @Column('timestamptz', { name: 'previewed_at' })
  previewedAt!: Date;

  @Column('text', { name: 'previewed_by' })
  previewedBy!: string;

  @Column('timestamptz', { name: 'applied_at', nullable: true })
  appliedAt!: Date | null;

  @Column('text', { name: 'applied_by', nullable: true })
  appliedBy!: string | null;
}
