import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const PARTY = 'obstacles := obstacles || public.party_obstacles(NEW.return_id, at);';
const CONSENT = `${PARTY}
  -- Said on another file, or in the moment of the approval, it suspended nothing here.
  obstacles := obstacles || public.consent_obstacles(NEW.return_id);`;

/** Whoever had taken the consent back on one file left on another one that was approved before. */
export class AskedAtTheDoor1769400008010 implements MigrationInterface {
  readonly name = 'AskedAtTheDoor1769400008010';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('refuse_uncleared_departure', PARTY, CONSENT));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('refuse_uncleared_departure', CONSENT, PARTY));
  }
}
