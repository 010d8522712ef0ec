import { Column, Entity, PrimaryColumn } from 'typeorm';

/** An authority's own file number for a return. */
@Entity('external_reference')
export class ExternalReference {
  @PrimaryColumn('text')
  organisation!: string;

  @PrimaryColumn('text')
  system!: string;

  @PrimaryColumn('text')
  number!: string;

  @Column('uuid', { name: 'return_id' })
  returnId!: string;
}
