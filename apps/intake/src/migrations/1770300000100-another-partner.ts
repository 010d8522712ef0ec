import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const OWN = 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

const FUNCTIONS = `
ALTER TABLE support_confirmation ADD stands_since timestamptz;
GRANT UPDATE (stands_since) ON support_confirmation TO intake_projections;
COMMENT ON COLUMN support_confirmation.stands_since IS 'When it was first heard here as a promise: received_at moves with every version. Null where it stood before this was kept';

-- Kinds of which a paper answers what happened at an instant: filed since, not dated before that day (UTC), good
-- for the planned days, about that person where one is named, and no hearsay where a bar hangs on it.
CREATE FUNCTION answers_since(of_return uuid, since timestamptz, about uuid) RETURNS text[] ${OWN} AS $$
BEGIN
  RETURN ARRAY(
    SELECT DISTINCT e.kind FROM public.evidence e
      JOIN public.return_revision filed ON filed.return_id = e.return_id AND filed.revision = e.revision
      JOIN public.planned_return p ON p.return_id = e.return_id
      JOIN public.return_revision v ON v.return_id = p.return_id AND v.revision = p.revision
     WHERE e.return_id = of_return AND e.outcome = 'favourable' AND (e.basis <> 'stated' OR e.kind NOT IN ('EV-10', 'EV-17', 'EV-20'))
       AND filed.recorded_at > since AND e.valid_from >= (since AT TIME ZONE 'UTC')::date
       AND coalesce(e.valid_until >= v.window_latest, true) AND coalesce(about = ANY (public.persons_concerned(e)), true)
       AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = e.evidence_id));
END $$;

-- Services that another partner keeps open in the place of one whose promise ended, and since when both are known here: what was
-- filed while nobody had said yes was not agreed with the new one. A promise of its own that had ended before is no such yes.
CREATE FUNCTION taken_over(of_return uuid) RETURNS TABLE (confirmation_id uuid, service text, since timestamptz) ${OWN} AS $$
BEGIN
  RETURN QUERY
  SELECT c.confirmation_id, s.code, greatest(c.received_at, (
           SELECT min(n.stands_since) FROM public.support_confirmation n
            WHERE n.return_id = of_return AND n.partner_id = ANY (keeping.partners) AND s.code = ANY (n.services)
              AND (n.status = 'standing' OR n.received_at > c.received_at)))
    FROM public.support_confirmation c CROSS JOIN LATERAL unnest(c.services) s (code)
   CROSS JOIN LATERAL (SELECT array_agg(n.partner_id) AS partners FROM public.support_confirmation n
                        WHERE n.return_id = of_return AND n.status = 'standing' AND s.code = ANY (n.services)) keeping
   WHERE c.return_id = of_return AND c.status <> 'standing' AND c.partner_id <> ALL (keeping.partners);
END $$;
REVOKE ALL ON FUNCTION answers_since, taken_over FROM PUBLIC;
GRANT EXECUTE ON FUNCTION answers_since, taken_over TO intake_acts, intake_projections, intake_worker;`;

const OBJECTED = '  IF EXISTS (SELECT FROM public.objection o WHERE';
const AGREED_WITH_ANOTHER = `  IF EXISTS (
    SELECT FROM public.taken_over(of_return) t
      JOIN (VALUES ('EV-02', '{SV-18}'::text[]), ('EV-20', '{SV-12,SV-13}'), ('EV-22', '{SV-01}'), ('EV-23', '{SV-06,SV-07,SV-10}')) k (kind, services)
        ON t.service = ANY (k.services)
     WHERE v.evidence_ends ? k.kind AND NOT k.kind = ANY (public.answers_since(of_return, t.since, NULL))) THEN
    obstacles := obstacles || 'G-09'::text;
  END IF;
`;
const SIGNED = '  obstacles := obstacles || public.signature_obstacles(';
const HOUSED_ELSEWHERE = `  IF NEW.kind <> 'carried' AND EXISTS (SELECT FROM public.taken_over(NEW.return_id) t
       WHERE t.service = ANY ('{SV-03,SV-04,SV-12}') AND t.since > (SELECT min(d.decided_at) FROM public.decision d
         WHERE d.return_id = NEW.return_id AND d.revision = NEW.decision_revision AND d.attempt = NEW.attempt AND d.outcome = 'approve')) THEN
    obstacles := obstacles || 'housed-elsewhere'::text;
  END IF;
`;
const LEAD = "'lead', x.lead";
const TAKEN_OVER = `${LEAD}, 'takenOver', CASE WHEN x.status <> 'standing' THEN (
               SELECT json_agg(json_build_object('service', t.service, 'since', extract(epoch FROM t.since)::float8 * 1000,
                 'papersSince', public.answers_since(x.return_id, t.since, NULL)))
                 FROM public.taken_over(x.return_id) t WHERE t.confirmation_id = x.confirmation_id) END`;

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['clearance', OBJECTED, AGREED_WITH_ANOTHER + OBJECTED],
  ['refuse_uncleared_approval', SIGNED, HOUSED_ELSEWHERE + SIGNED],
  ['case_standing', LEAD, TAKEN_OVER],
  ['supported_standing', LEAD, TAKEN_OVER],
] as const;

/** A child could leave on a care arrangement, and anybody on a reception plan, that named a partner who had withdrawn since. */
export class AnotherPartner1770300000100 implements MigrationInterface {
  readonly name = 'AnotherPartner1770300000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(FUNCTIONS + CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join(''));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION answers_since, taken_over;
ALTER TABLE support_confirmation DROP stands_since;`);
  }
}
