import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { PARTNER_LEARNT_NAMES } from './1777000000200-no-emergency-against-her-word.js';

const ERASES = '-- Between two who are erased';
const FORGETS = `DELETE FROM public.refusal_told t WHERE t.person_ref = ANY (erased);\n  ${ERASES}`;

/**
 * Only the act that closed a handover could tell partners to delete: nobody did where no single act had, and each registration did again.
 * With a record of what was told anybody may ask, at any time. `handed_elsewhere` stays for replicas of the version before.
 */
export class ToldOnceOfEachRefusal1779500000300 implements MigrationInterface {
  readonly name = 'ToldOnceOfEachRefusal1779500000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
LOCK TABLE planned_return IN EXCLUSIVE MODE;
CREATE TABLE refusal_told (
  person_ref uuid CONSTRAINT refusal_told_person REFERENCES person ON DELETE CASCADE,
  code text,
  noes uuid[] NOT NULL,
  CONSTRAINT refusal_told_once PRIMARY KEY (person_ref, code));
COMMENT ON TABLE refusal_told IS 'The acts with a no on her other files for which readers of this one, if any, were last told to delete. While one stands, nobody has read more';
ALTER TABLE refusal_told ENABLE ROW LEVEL SECURITY;

CREATE FUNCTION note_refused_copies(ids uuid[]) RETURNS TABLE (case_ref uuid, authority text, of_code text, partners text[])
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  linked CONSTANT uuid[] := ARRAY(
    SELECT l.id FROM (SELECT f.return_id FROM public.earlier_file f WHERE f.return_id = ANY (ids)
                      UNION SELECT f.earlier_id FROM public.earlier_file f WHERE f.earlier_id = ANY (ids)) l (id)
     WHERE pg_has_role(session_user, 'intake_worker', 'MEMBER') OR public.is_own_or_let_in(l.id));
BEGIN
  IF linked = '{}' THEN RETURN; END IF;
  RETURN QUERY WITH refused AS MATERIALIZED (
    SELECT n.person_ref, c.code, ARRAY(SELECT s.said_in FROM public.standing_noes_elsewhere(n.return_id, n.person_ref, c.code) s) AS noes
      FROM public.person n, unnest('{CN-02,CN-04}'::text[]) c (code)
     WHERE n.erased_at IS NULL AND n.person_ref = ANY (ARRAY(
       SELECT DISTINCT y.person_ref FROM public.person_token x JOIN public.person_token y ON y.token = x.token AND y.identifying
        WHERE x.return_id = ANY (linked) AND x.identifying))
  ), untold AS (
    INSERT INTO public.refusal_told AS t (person_ref, code, noes) SELECT * FROM refused r WHERE r.noes <> '{}' ORDER BY 1, 2
      ON CONFLICT (person_ref, code) DO UPDATE SET noes = excluded.noes WHERE NOT t.noes && excluded.noes
      RETURNING t.person_ref, t.code)
  SELECT p.case_ref, p.organisation, u.code, array_agg(DISTINCT e.organisation)
    FROM untold u JOIN public.person n USING (person_ref) JOIN public.planned_return p USING (return_id)
    JOIN public.audit_entry e ON e.subject = p.case_ref::text
   WHERE ${PARTNER_LEARNT_NAMES} AND e.recorded_at BETWEEN n.added_at AND coalesce(n.left_at, 'infinity')
     AND (u.code = 'CN-02' OR EXISTS (SELECT FROM public.consent k WHERE k.person_ref = n.person_ref AND k.code = u.code AND k.given))
   GROUP BY p.case_ref, p.organisation, u.code;
END $$;
REVOKE ALL ON FUNCTION note_refused_copies FROM PUBLIC;
GRANT EXECUTE ON FUNCTION note_refused_copies TO intake_acts, intake_worker;
${inFunction('link_erased', ERASES, FORGETS)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('link_erased', FORGETS, ERASES)}
DROP FUNCTION note_refused_copies;
DROP TABLE refusal_told;`);
  }
}
