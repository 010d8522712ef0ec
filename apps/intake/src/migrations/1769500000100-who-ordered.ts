import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const STANDINGS = ['case_standing', 'supported_standing'];
const [SCOPE, SCOPE_AND_ROLE] = ["string_agg(DISTINCT o.scope, ',')", "string_agg(DISTINCT o.scope || ' ' || o.ordered_role, ',')"];

/** An order is ended by those who gave it: returns that a monitor suspended stood first in every senior officer's worklist. */
export class WhoOrdered1769500000100 implements MigrationInterface {
  readonly name = 'WhoOrdered1769500000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${STANDINGS.map((name) => inFunction(name, SCOPE, SCOPE_AND_ROLE)).join('')}
UPDATE planned_return SET next_change_at = now() WHERE turn_about = 'suspended-by-order';`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(STANDINGS.map((name) => inFunction(name, SCOPE_AND_ROLE, SCOPE)).join(''));
  }
}
