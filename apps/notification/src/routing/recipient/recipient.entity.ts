import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Language } from '@safeguard/pages';

/** How a user wants to be notified, for all of their subscriptions. */
@Entity('recipient')
export class Recipient {
  @PrimaryColumn('text', { name: 'user_id' })
  userId!: string;

  @PrimaryColumn('text')
  organisation!: string;

  @Column('text')
  language!: Language;

  @Column('text', { name: 'time_zone' })
  timeZone!: string;

  /** Minute of the day at which quiet hours begin. */
  @Column('integer', { name: 'quiet_from', nullable: true })
  quietFrom!: number | null;

  @Column('integer', { name: 'quiet_to', nullable: true })
  quietTo!: number | null;
}
