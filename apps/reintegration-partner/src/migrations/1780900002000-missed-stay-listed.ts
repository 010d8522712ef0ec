import type { MigrationInterface, QueryRunner } from 'typeorm';

const listed = (also: string): string => `
DROP INDEX follow_up_of_partner;
CREATE INDEX follow_up_of_partner ON follow_up (organisation, due_at, follow_up_id) WHERE state IN ('planned', 'overdue')${also};`;

/** A follow-up of any month at which nobody was reached may stay on its partner's list; only recent ones are read. */
export class MissedStayListed1780900002000 implements MigrationInterface {
  readonly name = 'MissedStayListed1780900002000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(listed(''));
    await db.query('CREATE INDEX follow_up_not_reached ON follow_up (organisation, reported_at) WHERE not_reached AND position > 0');
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP INDEX follow_up_not_reached');
    await db.query(listed(' OR not_reached AND month >= 12'));
  }
}
