import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

/** That harm was reported stays: another file of the person may have to answer for it. */
const unlinks = (cases: string): string => `
  -- A partner names the place; so do the length of a flight, and the version of a profile with its day.
  UPDATE public.arrival_event SET partner_id = NULL, detail = detail - '{organisation,safety}'::text[] WHERE return_id IN (${cases});
  UPDATE public.departure SET scheduled_arrival_at = NULL WHERE return_id IN (${cases});
  UPDATE public.departure_event SET scheduled_arrival_at = NULL WHERE return_id IN (${cases});
  UPDATE public.risk_review SET profile_version = 0 WHERE return_id IN (${cases});`;

const BEFORE = `RETURN 'codes';`;
const NOW = `${unlinks('of_return').trimStart()}
  ${BEFORE}`;
/** Facts stay only of who is among enough others with the same destination. A case that is open again needs its hours. */
const RARE = `SELECT p.return_id FROM erasure e JOIN planned_return p USING (return_id) JOIN return_revision v USING (return_id, revision)
  WHERE e.part = 'file' AND e.key_destroyed_at IS NOT NULL AND v.destination_country IS NULL AND p.state = 'closed'`;

/** Of a rare erased case intake kept what the other services give up, since it leads to the person (ADR 0038). */
export class NoWayToTheErased1773000000401 implements MigrationInterface {
  readonly name = 'NoWayToTheErased1773000000401';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE arrival_event ALTER partner_id DROP NOT NULL;
${inFunction('unlink_case', BEFORE, NOW)}
${unlinks(RARE)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('unlink_case', NOW, BEFORE)}
UPDATE arrival_event SET partner_id = '00000000-0000-0000-0000-000000000000' WHERE partner_id IS NULL;
ALTER TABLE arrival_event ALTER partner_id SET NOT NULL;`);
  }
}
