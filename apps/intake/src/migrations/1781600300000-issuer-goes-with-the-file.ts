import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const ISSUER = 'SET issuer = NULL, document = NULL WHERE x.return_id = e.return_id AND (';
const WITH_MARK =
  'SET issuer = NULL, issuer_mark = NULL, document = NULL WHERE x.return_id = e.return_id AND (x.issuer_mark IS NOT NULL OR ';

/** The mark of an issuer is the same in every case: any other paper of theirs gave back who issued hers, and so where she went. */
export class IssuerGoesWithTheFile1781600300000 implements MigrationInterface {
  readonly name = 'IssuerGoesWithTheFile1781600300000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('erase_sealed_contents', ISSUER, WITH_MARK)}
UPDATE evidence SET issuer_mark = NULL
 WHERE issuer_mark IS NOT NULL AND return_id IN (SELECT return_id FROM erasure WHERE part = 'file' AND contents_erased_at IS NOT NULL);`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('erase_sealed_contents', WITH_MARK, ISSUER));
  }
}
