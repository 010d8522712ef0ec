import { Column, Entity, PrimaryColumn } from 'typeorm';

/** An uploaded file, stored while an analyst chooses its sheet and columns. Only its uploader can read it. */
@Entity('publisher_upload')
export class PublisherUpload {
  @PrimaryColumn('uuid', { name: 'upload_id' }) uploadId!: string;
  @Column('bytea') content!: Buffer;
  @Column('text') encoding!: string;
  @Column('timestamptz', { name: 'uploaded_at' }) uploadedAt!: Date;
  @Column('text', { name: 'uploaded_by' }) uploadedBy!: string;
}
