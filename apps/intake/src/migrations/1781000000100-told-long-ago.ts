import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

/** Working days that a telling may wait for its record without lengthening the time to object. */
const DAYS_TO_RECORD = 2;

const PROMISED: Change = [
  'NEW.last_day := ',
  `NEW.last_day_ends_at := greatest(NEW.last_day_ends_at,
    public.end_of_days_to_object(NEW.return_id, public.guard_now(), public.days_to_object(NEW.return_id, NEW.decision_revision) - ${DAYS_TO_RECORD}),
    -- Also of a telling that was retracted: she may hold its letter.
    (SELECT max(n.last_day_ends_at) FROM public.notified n WHERE n.return_id = NEW.return_id
        AND n.decision_revision = NEW.decision_revision AND n.attempt = NEW.attempt AND n.understood AND n.told && NEW.told));
  NEW.last_day := `,
];
/** Promises only grow, so this is the first on record: one that turns up later starts no new time. */
const FIRST_ON_RECORD: Change = ['ORDER BY n.told_at, n.last_day_ends_at DESC', 'ORDER BY n.last_day_ends_at, n.told_at DESC'];

/** A change of calendar could give a second telling a nearer day than the first, which would now count. */
const NONE_NEARER = `
UPDATE notified n SET last_day = kept.last_day, last_day_ends_at = kept.ends_at
  FROM (SELECT later.notified_id, max(first.last_day) AS last_day, max(first.last_day_ends_at) AS ends_at
          FROM notified later JOIN notified first USING (return_id, decision_revision, attempt)
         WHERE first.understood AND first.told && later.told AND first.told_at <= later.told_at AND first.last_day_ends_at > later.last_day_ends_at
         GROUP BY later.notified_id) kept
 WHERE kept.notified_id = n.notified_id`;

/** T-08: the hour of a telling is the recorder's word, and by it an officer could leave her one evening to object. */
export class ToldLongAgo1781000000100 implements MigrationInterface {
  readonly name = 'ToldLongAgo1781000000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(NONE_NEARER);
    await db.query(changed('promise_days_to_object', [PROMISED]));
    await db.query(changed('objection_window_end', [FIRST_ON_RECORD]));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('promise_days_to_object', undone([PROMISED])));
    await db.query(changed('objection_window_end', undone([FIRST_ON_RECORD])));
  }
}
