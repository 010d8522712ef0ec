import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { SuspensionSource } from './suspension-refusal.js';

/** Suspends the returns of an authority, to a destination, or both. */
@Entity('suspension_order')
export class SuspensionOrder {
  @PrimaryColumn('uuid', { name: 'suspension_order_id' })
  suspensionId!: string;

  @Column('text', { nullable: true })
  organisation!: string | null;

  @Column('text', { nullable: true })
  country!: string | null;

  @Column('text')
  source!: SuspensionSource;

  @Column('text', { name: 'ordered_by' })
  orderedBy!: string;

  @Column('text', { name: 'ordered_role' })
  orderedRole!: string;

  @Column('text', { name: 'ordered_organisation' })
  orderedOrganisation!: string;

  @Column('text', { nullable: true })
  document!: string | null;

  @Column('text')
  reasons!: string;

  @Column('timestamptz', { name: 'ordered_at' })
  orderedAt!: Date;
}
