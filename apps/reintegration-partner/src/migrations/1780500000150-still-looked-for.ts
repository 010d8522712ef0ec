import type { MigrationInterface, QueryRunner } from 'typeorm';

const listed = (also = ''): string => `
DROP INDEX follow_up_of_partner;
CREATE INDEX follow_up_of_partner ON follow_up (organisation, due_at, follow_up_id) WHERE state IN ('planned', 'overdue')${also};`;

/** A last follow-up at which nobody was reached stays on its partner's list for a while. */
export class StillLookedFor1780500000150 implements MigrationInterface {
  readonly name = 'StillLookedFor1780500000150';

  async up(db: QueryRunner): Promise<void> {
    await db.query(listed(' OR not_reached AND month >= 12'));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(listed());
  }
}
