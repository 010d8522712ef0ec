import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const OWN = 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

const FUNCTIONS = `
-- Kinds of which a paper that speaks for the return, and reaches its days, came onto the file after an instant. Hearsay lifts no bar (EV-20).
CREATE FUNCTION papers_since(of_return uuid, since timestamptz) RETURNS text[] ${OWN} AS $$
BEGIN
  RETURN ARRAY(
    SELECT DISTINCT e.kind FROM public.evidence e
      JOIN public.return_revision filed ON filed.return_id = e.return_id AND filed.revision = e.revision
      JOIN public.planned_return p ON p.return_id = e.return_id
      JOIN public.return_revision v ON v.return_id = p.return_id AND v.revision = p.revision
     WHERE e.return_id = of_return AND filed.recorded_at > since AND e.outcome = 'favourable' AND (e.basis <> 'stated' OR e.kind <> 'EV-20')
       AND coalesce(e.valid_until >= v.window_latest, true)
       AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = e.evidence_id));
END $$;

-- Services that another partner keeps open in the place of one whose promise ended, and when that became known here.
CREATE FUNCTION taken_over(of_return uuid) RETURNS TABLE (service text, ended_at timestamptz) ${OWN} AS $$
BEGIN
  RETURN QUERY
  SELECT s.code, c.received_at FROM public.support_confirmation c CROSS JOIN LATERAL unnest(c.services) s (code)
   WHERE c.return_id = of_return AND c.status <> 'standing'
     AND (SELECT bool_and(n.partner_id <> c.partner_id) FROM public.support_confirmation n
           WHERE n.return_id = of_return AND n.status = 'standing' AND s.code = ANY (n.services));
END $$;
REVOKE ALL ON FUNCTION papers_since, taken_over FROM PUBLIC;
GRANT EXECUTE ON FUNCTION papers_since TO intake_acts, intake_projections, intake_worker;`;

const OBJECTED = '  IF EXISTS (SELECT FROM public.objection o WHERE';
const AGREED_WITH_ANOTHER = `  IF EXISTS (
    SELECT FROM public.taken_over(of_return) t
      JOIN (VALUES ('EV-02', '{SV-18}'::text[]), ('EV-20', '{SV-12,SV-13}'), ('EV-22', '{SV-01}'), ('EV-23', '{SV-06,SV-07,SV-10}')) k (kind, services)
        ON t.service = ANY (k.services)
     WHERE v.evidence_ends ? k.kind AND NOT k.kind = ANY (public.papers_since(of_return, t.ended_at))) THEN
    obstacles := obstacles || 'G-09'::text;
  END IF;
`;
const REFUSED = '      IF public.is_refused_since(';
const HOUSED_ELSEWHERE = `      IF EXISTS (SELECT FROM public.taken_over(NEW.return_id) t
                  WHERE t.service = ANY ('{SV-03,SV-04,SV-12}') AND t.ended_at > (SELECT max(d.decided_at) FROM public.decision d
                    WHERE d.return_id = NEW.return_id AND d.revision = before.decision_revision AND d.attempt = before.attempt AND d.outcome = 'approve')) THEN
        obstacles := obstacles || 'housed-elsewhere'::text;
      END IF;
`;
const LEAD = "'lead', x.lead";
const ENDED = `${LEAD}, 'receivedAt', extract(epoch FROM x.received_at)::float8 * 1000,
             'papersSince', CASE WHEN x.status <> 'standing' THEN public.papers_since(x.return_id, x.received_at) END`;

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['clearance', OBJECTED, AGREED_WITH_ANOTHER + OBJECTED],
  ['refuse_uncleared_approval', REFUSED, HOUSED_ELSEWHERE + REFUSED],
  ['case_standing', LEAD, ENDED],
  ['supported_standing', LEAD, ENDED],
] as const;

/** A child could leave on a care arrangement, and anybody on a reception plan, that named a partner who had withdrawn since. */
export class AnotherPartner1770300000100 implements MigrationInterface {
  readonly name = 'AnotherPartner1770300000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(FUNCTIONS + CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join(''));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION papers_since, taken_over;`);
  }
}
