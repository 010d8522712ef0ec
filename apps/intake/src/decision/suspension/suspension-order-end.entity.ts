import { Column, Entity, PrimaryColumn } from 'typeorm';

/** The end of a suspension order. Orders themselves are never changed. */
@Entity('suspension_order_end')
export class SuspensionOrderEnd {
  @PrimaryColumn('uuid', { name: 'suspension_order_id' })
  suspensionId!: string;

  @Column('text', { name: 'ended_by' })
  endedBy!: string;

  @Column('text', { nullable: true })
  document!: string | null;

  @Column('text')
  reasons!: string;

  @Column('timestamptz', { name: 'ended_at' })
  endedAt!: Date;
}
