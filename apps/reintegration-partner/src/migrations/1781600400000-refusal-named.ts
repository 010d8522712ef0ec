import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A yes to the hour that was sent again erased the no that had followed it. */
export class RefusalNamed1781600400000 implements MigrationInterface {
  readonly name = 'RefusalNamed1781600400000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE arrival_hour ADD answer_id uuid NOT NULL DEFAULT gen_random_uuid();
COMMENT ON COLUMN arrival_hour.answer_id IS 'New with every answer: a yes names the no that it takes back';`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE arrival_hour DROP answer_id');
  }
}
