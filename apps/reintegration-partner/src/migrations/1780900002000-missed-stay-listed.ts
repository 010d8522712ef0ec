import type { MigrationInterface, QueryRunner } from 'typeorm';

const listed = (missed: string): string => `
DROP INDEX follow_up_of_partner;
CREATE INDEX follow_up_of_partner ON follow_up (organisation, due_at, follow_up_id) WHERE state IN ('planned', 'overdue') OR ${missed};`;

/** A follow-up of any month at which nobody was reached may stay on its partner's list. */
export class MissedStayListed1780900002000 implements MigrationInterface {
  readonly name = 'MissedStayListed1780900002000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(listed('not_reached'));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(listed('not_reached AND month >= 12'));
  }
}
