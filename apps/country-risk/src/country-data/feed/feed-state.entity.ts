import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { FailureCause } from './feed-failure.js';

/** The schedule of one feed and the result of its last fetch. */
@Entity('feed_state')
export class FeedState {
  @PrimaryColumn('text') source!: string;
  @Column('timestamptz', { name: 'due_at' }) dueAt!: Date;
  /** Set while a replica fetches the feed. The lease ends at `dueAt`. */
  @Column('uuid', { name: 'lease_id', nullable: true }) leaseId!: string | null;
  /** The publisher has asked not to be called before this time. */
  @Column('timestamptz', { name: 'retry_after', nullable: true }) retryAfter!: Date | null;
  @Column('timestamptz', { name: 'attempted_at', nullable: true }) attemptedAt!: Date | null;
  @Column('timestamptz', { name: 'succeeded_at', nullable: true }) succeededAt!: Date | null;
  @Column('text', { nullable: true }) failure!: FailureCause | null;
  @Column('text', { name: 'failure_detail', nullable: true }) failureDetail!: string | null;
  @Column('uuid', { name: 'waiting_import_id', nullable: true }) waitingImportId!: string | null;
  /** Entries of the last successful fetch that could not be assigned to a country. */
  @Column('text', { array: true }) unassigned!: string[];
}
