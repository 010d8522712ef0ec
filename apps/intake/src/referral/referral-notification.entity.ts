import { Column, Entity, PrimaryColumn } from 'typeorm';

/** The only data that is stored when an adult declines a referral. */
@Entity('referral_notification')
export class AnonymousNotification {
  @PrimaryColumn('uuid', { name: 'notification_id' })
  notificationId!: string;

  @Column('text')
  organisation!: string;

  @Column('text')
  mechanism!: string;

  @Column('text')
  quarter!: string;

  @Column('text', { name: 'referrer_kind' })
  referrerKind!: string;

  @Column('text', { nullable: true })
  gender!: string | null;

  @Column('text', { array: true })
  nationalities!: string[];

  @Column('text', { name: 'exploitation_types', array: true })
  exploitationTypes!: string[];
}
