import { Column, Entity, PrimaryColumn } from 'typeorm';

/** A user's receiver of events. */
@Entity('webhook')
export class Webhook {
  @PrimaryColumn('uuid', { name: 'webhook_id' })
  webhookId!: string;

  @Column('text')
  organisation!: string;

  @Column('text', { name: 'user_id' })
  userId!: string;

  @Column('text', { array: true })
  roles!: readonly string[];

  /** Empty, unless an older version stored the address and it is not encrypted yet. */
  @Column('text', { name: 'url' })
  plainUrl!: string;

  @Column('bytea', { name: 'sealed_url', nullable: true })
  sealedUrl!: Buffer | null;

  @Column('text')
  state!: 'active' | 'disabled';

  @Column('text', { name: 'disabled_reason', nullable: true })
  disabledReason!: string | null;

  @Column('timestamptz', { name: 'disabled_at', nullable: true })
  disabledAt!: Date | null;

  @Column('timestamptz', { name: 'created_at' })
  createdAt!: Date;
}

export type StoredAddress = Pick<Webhook, 'webhookId' | 'plainUrl' | 'sealedUrl'>;
