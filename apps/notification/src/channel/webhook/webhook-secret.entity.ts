import { Column, Entity, PrimaryColumn } from 'typeorm';

/** An encrypted signing secret. A webhook has two while its receiver changes over. */
@Entity('webhook_secret')
export class WebhookSecret {
  @PrimaryColumn('uuid', { name: 'webhook_secret_id' })
  secretId!: string;

  @Column('uuid', { name: 'webhook_id' })
  webhookId!: string;

  @Column('bytea')
  sealed!: Buffer;

  @Column('timestamptz', { name: 'created_at' })
  createdAt!: Date;

  /** Null for the current secret. */
  @Column('timestamptz', { name: 'expires_at', nullable: true })
  expiresAt!: Date | null;
}
