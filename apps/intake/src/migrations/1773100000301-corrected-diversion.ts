import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const STANDINGS = ['case_standing', 'supported_standing'];
const BEFORE = 'ORDER BY e.at DESC LIMIT 1), x.scheduled_arrival_at)';
const NOW = 'ORDER BY e.at DESC, (SELECT t.recorded_at FROM act t WHERE t.act_id = e.act_id) DESC LIMIT 1), x.scheduled_arrival_at)';

/** A diversion is corrected by another of the same time: the partner was told the new hour, while intake went on by the first. */
export class CorrectedDiversion1773100000301 implements MigrationInterface {
  readonly name = 'CorrectedDiversion1773100000301';

  async up(db: QueryRunner): Promise<void> {
    await db.query(STANDINGS.map((name) => inFunction(name, BEFORE, NOW)).join(''));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(STANDINGS.map((name) => inFunction(name, NOW, BEFORE)).join(''));
  }
}
