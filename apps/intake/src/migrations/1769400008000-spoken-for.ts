import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const CHANGES = [
  ['SELECT c.given, a.recorded_by INTO before', 'SELECT c.given, c.at, a.recorded_by INTO before'],
  [
    "(public.app_has_role('senior-officer') AND",
    `(public.app_has_role('senior-officer') AND NOT EXISTS (SELECT FROM public.case_access a WHERE a.return_id = NEW.return_id
            AND a.role IN ('representative', 'guardian', 'counsellor') AND (a.ended_at IS NULL OR a.ended_at >= before.at)) AND`,
  ],
] as const;

/** A senior officer alone turned into a yes what the person had said no to, past the counsellor. Showing the counsellor out first is no way around. */
export class SpokenFor1769400008000 implements MigrationInterface {
  readonly name = 'SpokenFor1769400008000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(CHANGES.map(([before, now]) => inFunction('refuse_yes_after_no', before, now)).join(''));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(CHANGES.map(([before, now]) => inFunction('refuse_yes_after_no', now, before)).join(''));
  }
}
