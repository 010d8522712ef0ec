import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const GOES_ON = `p.state IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended')`;
const SAME_AUTHORITY = 'p.organisation = (SELECT o.organisation FROM public.planned_return o WHERE o.return_id = of_return)';

const ANY = 'RETURN EXISTS (';
const STOPS = 'UNION SELECT s.act_id FROM public.stop s';

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  // Within one authority, as with what is denied: another could find out the place by trying.
  [
    'open_questions',
    STOPS,
    `UNION SELECT k.act_id FROM public.place_of_risk k WHERE k.return_id = of_return AND k.removed_by IS NULL AND EXISTS (
      SELECT FROM public.own_files(of_return) f JOIN public.planned_return p ON p.return_id = f.file_id
        JOIN public.return_revision v USING (return_id, revision)
       WHERE k.place_id <> ALL (v.excluded_places) AND ${GOES_ON} AND ${SAME_AUTHORITY})
    ${STOPS}`,
  ],
  // The same value, but read from the revision: of the list alone it was asked for every danger, also those that the file does not state.
  ['open_questions', 'is_denied_elsewhere(of_return, m.fact, m.value)', 'is_denied_elsewhere(of_return, m.fact, c.facts ->> m.fact)'],
  // While her own file goes on, it answers for her dangers.
  [
    'is_denied_elsewhere',
    ANY,
    `${ANY}SELECT FROM public.planned_return own CROSS JOIN public.goes_along_on(of_return) f JOIN public.planned_return p ON p.return_id = f.file_id
      WHERE own.return_id = of_return AND own.state IN ('withdrawn', 'closed') AND p.organisation = own.organisation) OR EXISTS (`,
  ],
  [
    'is_adult_elsewhere',
    ANY,
    `${ANY}SELECT FROM public.goes_along_on(of_return) f
      WHERE f.coded ->> 'ageBand' IN ('18-20', '21-29', '30-59', '60-plus') AND NOT f.coded ? 'countsAsChild') OR EXISTS (`,
  ],
] as const;

/**
 * A new file left two things behind without anybody's look. Her places of risk: where a fact that is left out is unknown, a place that is
 * left out is none. And all her dangers, or that she is a child, where she was entered as somebody's companion, of whom no such fact is asked.
 */
export class NotLeftOnTheOldFile1775000000400 implements MigrationInterface {
  readonly name = 'NotLeftOnTheOldFile1775000000400';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
LOCK TABLE planned_return IN EXCLUSIVE MODE;
-- Returns still to be made on which the principal of this one is a companion, and what they say of her.
CREATE FUNCTION goes_along_on(of_return uuid) RETURNS TABLE (file_id uuid, coded jsonb)
  LANGUAGE plpgsql VOLATILE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY
  SELECT DISTINCT p.return_id, said.person
    FROM (SELECT e.earlier_id FROM public.earlier_file e WHERE e.return_id = of_return
          UNION SELECT e.return_id FROM public.earlier_file e WHERE e.earlier_id = of_return) f (id)
    JOIN public.planned_return p ON p.return_id = f.id AND ${GOES_ON}
    JOIN public.return_revision v ON v.return_id = p.return_id AND v.revision = p.revision
    JOIN public.person b ON b.return_id = f.id AND b.role = 'accompanying' AND b.left_at IS NULL
    JOIN public.person_token y ON y.return_id = f.id AND y.person_ref = b.person_ref AND y.identifying
    JOIN public.person_token x ON x.return_id = of_return AND x.token = y.token AND x.identifying
    JOIN public.person a ON a.person_ref = x.person_ref AND a.role = 'principal' AND a.left_at IS NULL
    JOIN jsonb_array_elements(v.persons) said (person) ON said.person ->> 'personRef' = b.person_ref::text;
END $$;
REVOKE ALL ON FUNCTION goes_along_on FROM PUBLIC;
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}

-- What was let through before is looked at now.
SELECT hold_for_earlier_files(ARRAY(SELECT f.return_id FROM earlier_file f UNION SELECT f.earlier_id FROM earlier_file f ORDER BY 1));`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION goes_along_on;`);
  }
}
