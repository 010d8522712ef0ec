import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

/** What is not closed stays in its group, which is acknowledged and ends with its members. */
const unlinks = (cases: string): string =>
  `UPDATE public.alert SET storm_key = NULL, group_id = CASE WHEN state <> 'closed' THEN group_id END WHERE case_ref IN (${cases});`;

const BEFORE = "ELSIF left_of_case = 'nothing' THEN";
const NOW = `  ${unlinks('SELECT unnest(refs)')}
  ${BEFORE}`;

/** The key by which alerts are grouped, and their group, went on naming the country of a rare erased case (ADR 0038). */
export class NoCountryInKeys1773000000402 implements MigrationInterface {
  readonly name = 'NoCountryInKeys1773000000402';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('reduce_alerts', BEFORE, NOW)}
${unlinks(`SELECT case_ref FROM erased_case WHERE left_of_case = 'codes'`)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('reduce_alerts', NOW, BEFORE));
  }
}
