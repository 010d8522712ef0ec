import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Language } from '@safeguard/pages';

/** Somebody whom an organisation wants called when an alert for a role escalates. */
@Entity('duty_contact')
export class DutyContact {
  @PrimaryColumn('text')
  organisation!: string;

  @PrimaryColumn('text')
  role!: string;

  /** 1 is called first. */
  @PrimaryColumn('integer')
  position!: number;

  @Column('text')
  channel!: 'email' | 'sms';

  @Column('text')
  address!: string;

  @Column('text')
  language!: Language;

  @Column('text', { name: 'time_zone' })
  timeZone!: string;
}
