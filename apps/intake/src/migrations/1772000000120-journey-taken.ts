import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const STANDINGS = ['case_standing', 'supported_standing'];
const BEFORE = `'departureId', x.departure_id,`;
const NOW = `${BEFORE} 'journeyId', x.journey_id,`;

/** Where two journeys served a return, the partner was shown both after the departure too, and could wait at the other airport. */
export class JourneyTaken1772000000120 implements MigrationInterface {
  readonly name = 'JourneyTaken1772000000120';

  async up(db: QueryRunner): Promise<void> {
    await db.query(STANDINGS.map((name) => inFunction(name, BEFORE, NOW)).join(''));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(STANDINGS.map((name) => inFunction(name, NOW, BEFORE)).join(''));
  }
}
