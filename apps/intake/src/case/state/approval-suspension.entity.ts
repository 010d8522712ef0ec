import { Column, Entity, PrimaryColumn } from 'typeorm';

/** An approval is suspended at most once; re-confirmation creates a new approval. */
@Entity('approval_suspension')
export class ApprovalSuspension {
  @PrimaryColumn('uuid', { name: 'return_id' })
  returnId!: string;

  @PrimaryColumn('uuid', { name: 'approval_id' })
  approvalId!: string;

  @Column('text', { array: true })
  causes!: string[];

  @Column('timestamptz', { name: 'suspended_at' })
  suspendedAt!: Date;
}
