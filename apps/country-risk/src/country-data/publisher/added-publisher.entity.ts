import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { AddedRule } from '../../country/dimension-level.js';
import type { ReadEdition } from '../indicator/reading.service.js';
import type { PublisherStatus } from './publisher-rule.js';
import type { RememberedLayout } from './table-layout.js';

/** A publisher that analysts added in the console, with the one indicator that it supplies. */
@Entity('added_publisher')
export class AddedPublisher {
  @PrimaryColumn('uuid', { name: 'publisher_id' }) publisherId!: string;
  @Column('text') indicator!: string;
  @Column('text') status!: PublisherStatus;
  @Column('jsonb') rule!: AddedRule;
  @Column('text') licence!: string;
  @Column('text') address!: string;
  @Column('jsonb', { name: 'last_layout' }) lastLayout!: RememberedLayout;
  @Column('jsonb', { name: 'first_edition' }) firstEdition!: ReadEdition;
  @Column('timestamptz', { name: 'proposed_at' }) proposedAt!: Date;
  @Column('text', { name: 'proposed_by' }) proposedBy!: string;
  @Column('text', { name: 'proposed_person', nullable: true }) proposedPerson!: string | null;
  @Column('timestamptz', { name: 'confirmed_at', nullable: true }) confirmedAt!: Date | null;
  @Column('text', { name: 'confirmed_by', nullable: true }) confirmedBy!: string | null;
  @Column('timestamptz', { name: 'withdrawal_asked_at', nullable: true }) withdrawalAskedAt!: Date | null;
  @Column('text', { name: 'withdrawal_asked_by', nullable: true }) withdrawalAskedBy!: string | null;
  @Column('text', { name: 'withdrawal_asked_person', nullable: true }) withdrawalAskedPerson!: string | null;
  @Column('text', { name: 'withdrawal_reason', nullable: true }) withdrawalReason!: string | null;
  @Column('timestamptz', { name: 'withdrawn_at', nullable: true }) withdrawnAt!: Date | null;
  @Column('text', { name: 'withdrawn_by', nullable: true }) withdrawnBy!: string | null;
}
