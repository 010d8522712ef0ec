import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Outcome, Subject } from './complaint-kinds.js';

/** A complaint, or the urgent requests of one sender. */
@Entity('complaint')
export class Complaint {
  @PrimaryColumn('uuid', { name: 'complaint_id' })
  complaintId!: string;

  @Column('text')
  body!: string;

  @Column('text')
  authority!: string;

  @Column('text')
  kind!: 'complaint' | 'urgent';

  @Column('text', { nullable: true })
  subject!: Subject | null;

  @Column('text')
  channel!: 'page' | 'phone';

  @Column('uuid', { name: 'case_ref', nullable: true })
  caseRef!: string | null;

  @Column('uuid', { name: 'card_id', nullable: true })
  cardId!: string | null;

  @Column('uuid', { nullable: true })
  follows!: string | null;

  @Column('text', { name: 'receipt_digest', nullable: true })
  receiptDigest!: string | null;

  @Column('timestamptz', { name: 'received_at' })
  receivedAt!: Date;

  @Column('timestamptz', { name: 'reply_due_at', nullable: true })
  replyDueAt!: Date | null;

  @Column('timestamptz', { name: 'outcome_due_at', nullable: true })
  outcomeDueAt!: Date | null;

  @Column('timestamptz', { name: 'next_deadline_at', nullable: true })
  nextDeadlineAt!: Date | null;

  @Column('timestamptz', { name: 'replied_at', nullable: true })
  repliedAt!: Date | null;

  @Column('boolean', { name: 'has_news' })
  hasNews!: boolean;

  /** Null until the upgrade from release 0.3.0 has checked the complaint. */
  @Column('boolean', { name: 'has_lost_text', nullable: true })
  hasLostText!: boolean | null;

  @Column('timestamptz', { name: 'closed_at', nullable: true })
  closedAt!: Date | null;

  @Column('text', { nullable: true })
  outcome!: Outcome | null;
}
