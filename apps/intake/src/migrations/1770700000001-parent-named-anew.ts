import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const NONE_NAMED = 'RETURN public.named_parent(of_return) IS NULL AND';
const IN_DOUBT = [NONE_NAMED, `RETURN public.is_named_parent_gone(of_return) OR public.named_parent(of_return) IS NULL AND`] as const;
const NAMES_IT = 'coalesce(public.named_parent(child) = p.case_ref,';
const WHOSE_CHILD = [
  NAMES_IT,
  'coalesce(CASE WHEN NOT public.is_named_parent_gone(child) THEN public.named_parent(child) = p.case_ref END,',
] as const;

/** A child that named its dead father, or its mother's former file, looked cleared to her: she left, and it was kept at the gate. */
export class ParentNamedAnew1770700000001 implements MigrationInterface {
  readonly name = 'ParentNamedAnew1770700000001';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- The child of this return names a parent with whom it cannot leave any more: who the parent is, is in doubt again.
CREATE FUNCTION is_named_parent_gone(of_return uuid) RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  named uuid := public.named_parent(of_return);
BEGIN
  RETURN named IS NOT NULL AND NOT EXISTS (
    SELECT FROM public.planned_return p
     WHERE p.case_ref = named AND p.state NOT IN ('closed', 'withdrawn', 'refused') AND public.is_reviewed_as_adult(p.return_id));
END $$;
REVOKE ALL ON FUNCTION is_named_parent_gone FROM PUBLIC;
${inFunction('is_parent_in_doubt', ...IN_DOUBT)}
${inFunction('may_be_child_of', ...WHOSE_CHILD)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('may_be_child_of', WHOSE_CHILD[1], WHOSE_CHILD[0])}
${inFunction('is_parent_in_doubt', IN_DOUBT[1], IN_DOUBT[0])}
DROP FUNCTION is_named_parent_gone;`);
  }
}
