import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const FUNCTION = `
-- The last revision that a refusal of this one stands for.
CREATE FUNCTION refused_through(of_return uuid, of_revision int) RETURNS int
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (SELECT coalesce(max(v.revision), of_revision) FROM public.return_revision v JOIN public.act a USING (return_id, act_id)
           WHERE v.return_id = of_return AND v.revision > of_revision AND a.payload -> 'refusedRevision' = to_jsonb(of_revision));
END $$;
REVOKE ALL ON FUNCTION refused_through FROM PUBLIC;
GRANT EXECUTE ON FUNCTION refused_through TO intake_acts;`;

const REOPENED: Change = ['v.revision = d.revision + 1', 'v.revision = public.refused_through(d.return_id, d.revision) + 1'];
const SIGNER = `'decidedBy', x.decided_by`;

const CHANGES = Object.entries<Change[]>({
  is_ended: [
    ['p USING (return_id, revision)', 'p ON p.return_id = x.return_id AND p.revision = public.refused_through(x.return_id, x.revision)'],
  ],
  other_sides: [REOPENED],
  freers_elsewhere: [REOPENED],
  case_standing: [
    [SIGNER, `'refusedThrough', CASE x.outcome WHEN 'refuse' THEN public.refused_through(x.return_id, x.revision) END, ${SIGNER}`],
  ],
});

/** Her yes or no is a revision, and every revision opened a refused return again: by taking a consent back she undid her own protection. */
export class RefusalKept1781400110000 implements MigrationInterface {
  readonly name = 'RefusalKept1781400110000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(FUNCTION);
    for (const [name, changes] of CHANGES) await db.query(changed(name, changes));
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, changes] of CHANGES) await db.query(changed(name, undone(changes)));
    await db.query('DROP FUNCTION refused_through');
  }
}
