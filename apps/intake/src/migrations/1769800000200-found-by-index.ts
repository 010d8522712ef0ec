import type { MigrationInterface, QueryRunner } from 'typeorm';

const INDEXES = {
  stop_end_of_stop: 'stop_end (stop_id)',
  approval_suspension_of_approval: 'approval_suspension (approval_id)',
  document_call_of_file: 'document_call (file_id)',
  earlier_file_review_of_return: 'earlier_file_review (return_id)',
  family_separation_of_party: 'family_separation (party_id)',
};

/** The standing of one case read the ends of all stops and all suspensions there are, and a file every call for a document. */
export class FoundByIndex1769800000200 implements MigrationInterface {
  readonly name = 'FoundByIndex1769800000200';

  async up(db: QueryRunner): Promise<void> {
    for (const [name, columns] of Object.entries(INDEXES)) await db.query(`CREATE INDEX ${name} ON ${columns}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`DROP INDEX ${Object.keys(INDEXES).join(', ')}`);
  }
}
