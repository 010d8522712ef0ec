import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

/** In both guards of G-14: of those who are cleared, and of those on the journey. */
const GUARDS = ['party_obstacles', 'journey_obstacles'];
const ASKED = [
  [
    'NOT EXISTS (SELECT FROM public.closing c WHERE c.return_id = other.return_id AND NOT public.is_retracted(c.return_id, c.act_id))',
    'NOT public.has_left_family(other.return_id)',
  ],
  [
    `NOT EXISTS (SELECT FROM public.family_separation s WHERE s.return_id = of_return AND s.party_id = p.party_id
                         AND NOT public.is_retracted(of_return, s.act_id))`,
    'NOT public.is_separated_from(of_return, other.return_id)',
  ],
] as const;
const each = (change: (before: string, now: string) => readonly [string, string]): string =>
  GUARDS.flatMap((name) => ASKED.map(([before, now]) => inFunction(name, ...change(before, now)))).join('');

/**
 * A family travels apart by a decision to separate it and by nothing else (G-14). A child whose return was refused or withdrawn, and closed by
 * the same officer, held nobody up any more; and a decision about one member covered whoever was registered into the family after it.
 */
export class LeftBehind1769300005300 implements MigrationInterface {
  readonly name = 'LeftBehind1769300005300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- Whether the others of the family need not wait for this return: it is closed, and not because the person stays; or another file of the same person took its place.
CREATE FUNCTION has_left_family(of_return uuid) RETURNS boolean LANGUAGE plpgsql VOLATILE SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  closed_for text;
BEGIN
  SELECT c.reason INTO closed_for FROM public.closing c
   WHERE c.return_id = of_return AND NOT public.is_retracted(of_return, c.act_id) ORDER BY c.recorded_at DESC LIMIT 1;
  IF closed_for IS NULL THEN RETURN false; END IF;
  RETURN closed_for NOT IN ('refusal-final', 'withdrawn')
      OR EXISTS (SELECT FROM public.planned_return p JOIN public.planned_return n ON n.party_id = p.party_id AND n.return_id <> p.return_id
                  WHERE p.return_id = of_return AND public.have_one_principal(n.return_id, of_return)
                    AND NOT EXISTS (SELECT FROM public.closing c WHERE c.return_id = n.return_id AND NOT public.is_retracted(c.return_id, c.act_id)));
END $$;

-- Whether a separation was decided for this return since the other one belongs to the family.
CREATE FUNCTION is_separated_from(of_return uuid, other uuid) RETURNS boolean LANGUAGE plpgsql VOLATILE SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.family_separation s JOIN public.planned_return o ON o.party_id = s.party_id AND o.registered_at < s.decided_at
                  WHERE s.return_id = of_return AND o.return_id = other AND NOT public.is_retracted(of_return, s.act_id));
END $$;
REVOKE ALL ON FUNCTION has_left_family, is_separated_from FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_left_family, is_separated_from TO intake_acts;
${each((before, now) => [before, now])}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${each((before, now) => [now, before])}
DROP FUNCTION has_left_family, is_separated_from;`);
  }
}
