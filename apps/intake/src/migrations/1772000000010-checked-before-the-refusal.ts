import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const FILED_AFTER = 'AND filed.recorded_at > greatest(a.recorded_at, r.at)';
const NOT_BROUGHT_ALONG = `${FILED_AFTER}
        -- What came with the registration may have waited in a draft or an import since before the refusal.
        AND (e.revision > 1 OR e.valid_from > (r.at AT TIME ZONE 'UTC')::date)`;

/** A document check (EV-28) from the morning answered a refusal of entry from the afternoon, if its draft was submitted in the evening. */
export class CheckedBeforeTheRefusal1772000000010 implements MigrationInterface {
  readonly name = 'CheckedBeforeTheRefusal1772000000010';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
LOCK TABLE planned_return IN EXCLUSIVE MODE;
${inFunction('unanswered_refusals', FILED_AFTER, NOT_BROUGHT_ALONG)}
SELECT follow_refusals(ARRAY(SELECT DISTINCT r.return_id FROM departure_event r WHERE r.kind = 'entry-refused' ORDER BY 1));`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('unanswered_refusals', NOT_BROUGHT_ALONG, FILED_AFTER));
  }
}
