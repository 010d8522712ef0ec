import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Subscription } from './match-subscriptions.js';

/** What a user chose to be notified of, and where. */
@Entity('subscription')
export class StoredSubscription {
  @PrimaryColumn('uuid', { name: 'subscription_id' })
  subscriptionId!: string;

  @Column('text', { name: 'user_id' })
  userId!: string;

  @Column('text')
  organisation!: string;

  @Column('text', { array: true })
  roles!: readonly string[];

  @Column('text', { array: true })
  topics!: readonly string[];

  @Column('text', { array: true })
  states!: readonly string[];

  @Column('text', { name: 'min_severity' })
  minSeverity!: Subscription['minSeverity'];

  @Column('text', { nullable: true })
  country!: string | null;

  @Column('text', { name: 'for_organisation', nullable: true })
  forOrganisation!: string | null;

  @Column('text')
  channel!: Subscription['channel'];

  @Column('text', { nullable: true })
  address!: string | null;

  @Column('uuid', { name: 'webhook_id', nullable: true })
  webhookId!: string | null;

  @Column('text')
  digest!: Subscription['digest'];

  @Column('boolean', { name: 'is_default' })
  isDefault!: boolean;

  @Column('timestamptz', { name: 'created_at' })
  createdAt!: Date;
}
