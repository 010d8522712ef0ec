import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { reshaped, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const OBJECTED = '  IF EXISTS (SELECT FROM public.objection o WHERE';
const BARRED = `  IF public.has_child_without_parent(v.persons) THEN obstacles := obstacles || '{G-03,child-along}'::text[]; END IF;
${OBJECTED}`;

const COLUMN: readonly Change[] = [
  ['own_wish boolean,', 'own_wish boolean, child_without_parent boolean,'],
  ['v.own_wish, v.evidence_ends,', 'v.own_wish, public.has_child_without_parent(v.persons), v.evidence_ends,'],
];
const standings = (changes: readonly Change[]): string => `${reshaped('case_standing', changes)}${reshaped('supported_standing', changes)}
GRANT EXECUTE ON FUNCTION case_standing TO intake_acts, intake_projections, intake_worker;
GRANT EXECUTE ON FUNCTION supported_standing TO intake_acts;`;

/**
 * Guardian, hearing and care (SG-31, SG-32) are asked of the principal alone: a small brother who was listed as travelling along left
 * without any, or on those of his sister.
 */
export class ChildAlong1770700000800 implements MigrationInterface {
  readonly name = 'ChildAlong1770700000800';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- Of the persons of a revision: somebody who travels along is a child, or may be, and no parent of that child is among them.
-- A relation is that to the principal, so only the principal's child, and a brother or sister beside their parent, are known to have one.
CREATE FUNCTION has_child_without_parent(persons jsonb) RETURNS boolean LANGUAGE plpgsql IMMUTABLE
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF (persons @> '[{"role": "accompanying"}]') IS NOT TRUE THEN RETURN false; END IF;
  RETURN EXISTS (
    WITH along AS (
      SELECT coalesce(x.person ->> 'relation', '') AS relation, x.person ? 'countsAsChild' AS counts_as_child,
             coalesce(x.person ->> 'ageBand', '') IN ('18-20', '21-29', '30-59', '60-plus') AS is_of_age
        FROM jsonb_array_elements(persons) x (person) WHERE x.person ->> 'role' = 'accompanying')
    SELECT FROM along c
     WHERE (NOT c.is_of_age OR c.counts_as_child) AND c.relation NOT IN ('child', 'son', 'daughter')
       AND NOT (c.relation IN ('sibling', 'brother', 'sister')
                AND EXISTS (SELECT FROM along p WHERE p.is_of_age AND p.relation IN ('parent', 'mother', 'father'))));
END $$;
REVOKE ALL ON FUNCTION has_child_without_parent FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_child_without_parent TO intake_acts, intake_projections, intake_worker;
${inFunction('clearance', OBJECTED, BARRED)}
${standings(COLUMN)}

-- What was let through before is looked at now.
DO $$
DECLARE
  ids CONSTANT uuid[] := ARRAY(
    SELECT p.return_id FROM planned_return p JOIN return_revision v USING (return_id, revision)
     WHERE p.state IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended')
       AND has_child_without_parent(v.persons) ORDER BY 1);
BEGIN
  PERFORM settle_approvals(ids);
  UPDATE planned_return p SET next_change_at = guard_now() WHERE p.return_id = ANY (ids);
END $$;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${standings(undone(COLUMN))}
${inFunction('clearance', BARRED, OBJECTED)}
DROP FUNCTION has_child_without_parent;`);
  }
}
