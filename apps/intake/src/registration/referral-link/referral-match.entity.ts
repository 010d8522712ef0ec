import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { FieldComparison, Match } from '../../person/identity/match.js';
import type { MatchSource, MatchStatus } from './match-status.js';

/** A possible match between a referred person and a person on a return. The database keeps the return on hold while `holds` is true. */
@Entity('referral_match')
export class ReferralMatch {
  @PrimaryColumn('uuid', { name: 'match_id' })
  matchId!: string;

  @Column('uuid', { name: 'referral_id' })
  referralId!: string;

  @Column('uuid', { name: 'return_id' })
  returnId!: string;

  @Column('uuid', { name: 'person_ref' })
  personRef!: string;

  @Column('uuid', { name: 'case_ref' })
  caseRef!: string;

  @Column('text')
  authority!: string;

  @Column('text', { name: 'person_role' })
  personRole!: 'principal' | 'accompanying';

  @Column('text')
  source!: MatchSource;

  @Column('text')
  status!: MatchStatus;

  @Column('text')
  strength!: Match['strength'];

  @Column('jsonb')
  comparison!: FieldComparison[];

  @Column('text', { name: 'rejected_by', array: true })
  rejectedBy!: string[];

  @Column('boolean', { name: 'is_settled' })
  isSettled!: boolean;

  @Column({ type: 'boolean', insert: false, update: false })
  holds!: boolean;

  @Column('text', { array: true })
  conflicts!: string[];

  @Column('boolean', { name: 'has_retraction' })
  hasRetraction!: boolean;

  @Column('boolean', { name: 'is_due' })
  isDue!: boolean;

  @Column('boolean', { name: 'has_news' })
  hasNews!: boolean;

  @Column('text', { array: true })
  announced!: string[];

  @Column('timestamptz', { name: 'found_at' })
  foundAt!: Date;

  @Column('timestamptz', { name: 'decided_at', nullable: true })
  decidedAt!: Date | null;
}
