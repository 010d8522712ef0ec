import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const REVIEWED = 'AND (v.destination_region IS NULL OR j.region IS NOT DISTINCT FROM v.destination_region)';
const NOT_IN_KOSOVO = `${REVIEWED} AND coalesce(j.region, '') <> ALL ('{RS-KM,RS-25,RS-26,RS-27,RS-28,RS-29}')`;

/** A return that was reviewed for Serbia could end in Kosovo, which is reviewed as XK: no crisis there held it. */
export class JourneyToKosovo1770800000300 implements MigrationInterface {
  readonly name = 'JourneyToKosovo1770800000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('journey_obstacles', REVIEWED, NOT_IN_KOSOVO));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('journey_obstacles', NOT_IN_KOSOVO, REVIEWED));
  }
}
