import type { MigrationInterface, QueryRunner } from 'typeorm';

/** All arrivals were read at each change of the directory, and for each portion of the cases that a suspended partner loses. */
export class ArrivalsOfPartner1781000700100 implements MigrationInterface {
  readonly name = 'ArrivalsOfPartner1781000700100';

  async up(db: QueryRunner): Promise<void> {
    await db.query('CREATE INDEX arrival_of_partner ON arrival (partner_id)');
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP INDEX arrival_of_partner');
  }
}
