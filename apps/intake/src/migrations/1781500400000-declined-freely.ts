import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const READERS = ['case_standing', 'support_cover'];
const BEFORE = 'THEN x.choice END';
const NOW = `AND public.is_free_since(x.return_id, x.revision, x.chosen_at) ${BEFORE}`;

/** What she declined under pressure, unable to decide, as a child or facing removal began to count as covered once that had ended. */
export class DeclinedFreely1781500400000 implements MigrationInterface {
  readonly name = 'DeclinedFreely1781500400000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- Later revisions too: pressure is found after it began. And earlier ones that nothing had answered when she chose: an entry can come late.
CREATE FUNCTION is_free_since(of_return uuid, of_revision int, chosen_at timestamptz) RETURNS boolean LANGUAGE plpgsql VOLATILE SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN NOT EXISTS (
    SELECT FROM (VALUES ('coercionSigns', 'yes'), ('canDecide', 'no'), ('isChild', 'yes'), ('returnBasis', 'forced')) unfree (fact, value)
      JOIN public.return_revision v ON v.return_id = of_return AND v.facts ->> unfree.fact = unfree.value
     WHERE NOT EXISTS (SELECT FROM public.return_revision ended
                        WHERE ended.return_id = of_return AND ended.revision > v.revision AND ended.revision <= of_revision
                          AND ended.recorded_at <= chosen_at AND ended.facts ->> unfree.fact NOT IN (unfree.value, 'unknown')));
END $$;
REVOKE ALL ON FUNCTION is_free_since FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_free_since TO intake_acts, intake_projections, intake_worker;
${READERS.map((name) => inFunction(name, BEFORE, NOW)).join('')}

UPDATE planned_return p SET next_change_at = guard_now() WHERE p.state IN ('ready-for-decision', 'approved')
   AND p.return_id IN (SELECT x.return_id FROM service_choice x WHERE NOT is_free_since(x.return_id, x.revision, x.chosen_at))`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${READERS.map((name) => inFunction(name, NOW, BEFORE)).join('')}
DROP FUNCTION is_free_since;`);
  }
}
