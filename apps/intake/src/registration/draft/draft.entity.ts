import { Column, Entity, PrimaryColumn } from 'typeorm';

/** The encrypted contents of a return that has not been submitted. */
@Entity('draft')
export class Draft {
  @PrimaryColumn('uuid', { name: 'return_id' })
  returnId!: string;

  /** The draft's own key in the key store. */
  @Column('uuid', { name: 'key_id' })
  keyId!: string;

  @Column('bytea')
  sealed!: Buffer;

  @Column('timestamptz', { name: 'touched_at' })
  touchedAt!: Date;

  @Column('text', { name: 'touched_by' })
  touchedBy!: string;
}
