import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Table } from './tables.js';

/** The published tables of one mechanism and period. */
@Entity('referral_figures')
export class ReferralFigures {
  @PrimaryColumn('text')
  mechanism!: string;

  @PrimaryColumn('text')
  period!: string;

  @Column('jsonb')
  tables!: Table[];

  @Column('timestamptz', { name: 'counted_at' })
  countedAt!: Date;
}
