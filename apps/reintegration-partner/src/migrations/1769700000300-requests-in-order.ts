import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A monitor's list is of all authorities: each page sorted every request there is. */
export class RequestsInOrder1769700000300 implements MigrationInterface {
  readonly name = 'RequestsInOrder1769700000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query('CREATE INDEX support_request_in_order ON support_request (created_at, support_request_id)');
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP INDEX support_request_in_order');
  }
}
