import type { MigrationInterface, QueryRunner } from 'typeorm';
import { LOOK_AGAIN } from './1768000001000-consent-taken-back.js';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const OF_PAPERS = 'UNION ALL SELECT named.person_ref,';
const CHANGES: Change[] = [
  [
    OF_PAPERS,
    `-- What a file was registered with has no paper; a later change of this fact has.
      UNION ALL SELECT n.person_ref, v.recorded_at FROM public.return_revision v JOIN public.person n USING (return_id)
        WHERE v.return_id = of_return AND v.revision = 1 AND n.role = 'principal' AND v.facts ->> 'consentStatus' IN ('refused', 'withdrawn')
      ${OF_PAPERS}`,
  ],
];

/** A refusal that came with a registration bound her other files, and on its own a consent from before it met SG-23. */
export class RefusedFromTheStart1781400700000 implements MigrationInterface {
  readonly name = 'RefusedFromTheStart1781400700000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${changed('is_consent_missing_within', CHANGES)}${LOOK_AGAIN}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('is_consent_missing_within', undone(CHANGES)));
  }
}
