import { Column, Entity, PrimaryColumn } from 'typeorm';

/** A user's calendar of deadlines. Each user has at most one in an organisation. */
@Entity('calendar_feed')
export class CalendarFeed {
  @PrimaryColumn('uuid', { name: 'calendar_feed_id' })
  feedId!: string;

  @Column('text', { name: 'user_id' })
  userId!: string;

  @Column('text')
  organisation!: string;

  @Column('text', { array: true })
  roles!: readonly string[];

  @Column('timestamptz', { name: 'created_at' })
  createdAt!: Date;
}
