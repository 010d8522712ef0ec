import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const causes = (more: string): string =>
  `ALTER TABLE stop DROP CONSTRAINT stop_cause, ADD CONSTRAINT stop_cause CHECK (cause IN ('stop', 'person-missing', 'same-person'${more}));`;

const HOLD = `
-- Also while she is away or her file closed: back again, she must not leave on those papers. The caller holds the locks of the cases.
CREATE FUNCTION hold_for_partners_papers(case_refs uuid[]) RETURNS void LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
DECLARE
  actor CONSTANT text := 'system|papers-in-doubt';
  at CONSTANT timestamptz := public.guard_now();
BEGIN
  WITH held AS MATERIALIZED (
    SELECT p.return_id, p.case_ref, p.organisation, gen_random_uuid() AS act_id FROM public.planned_return p
     WHERE p.case_ref = ANY (case_refs)
       AND p.state NOT IN ('draft', 'withdrawn') AND NOT EXISTS (SELECT FROM public.erasure x WHERE x.return_id = p.return_id AND x.part = 'file')
       AND EXISTS (SELECT FROM public.evidence e WHERE e.return_id = p.return_id AND e.issuer_role = 'partner' AND e.outcome = 'favourable'
                      AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = e.return_id AND x.evidence_id = e.evidence_id))
  ), acted AS (
    INSERT INTO public.act (act_id, return_id, kind, whose, recorded_by, organisation, channel, happened_at, recorded_at, payload)
    SELECT h.act_id, h.return_id, 'stop', 'system', actor, h.organisation, 'api', at, at, '{"cause": "papers-in-doubt"}' FROM held h
  ), logged AS (
    INSERT INTO public.audit_entry (recorded_at, action, actor, organisation, roles, subject, detail)
    SELECT at, 'return.stop', actor, h.organisation, '{}', h.case_ref::text, '{"act": "stop", "cause": "papers-in-doubt"}' FROM held h
  )
  INSERT INTO public.stop (stop_id, return_id, stopped_by, stopped_role, cause, stopped_at, act_id)
  SELECT gen_random_uuid(), h.return_id, actor, 'system', 'papers-in-doubt', at, h.act_id FROM held h;
END $$;
REVOKE ALL ON FUNCTION hold_for_partners_papers FROM PUBLIC;
GRANT EXECUTE ON FUNCTION hold_for_partners_papers TO intake_projections;`;

const STOP = 'FROM public.stop s WHERE s.return_id = of_return';

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  // The bar reaches her other files by itself, and halts those that hold such papers: they need no second halt for this one.
  ['open_questions', "s.cause <> 'same-person'", "s.cause NOT IN ('same-person', 'papers-in-doubt')"],
  ['barred_from', "step IN ('halted', ", "step IN ('papers-in-doubt', 'halted', "],
  // Nobody is taken off a plane for it: it waits for the day on which she is back.
  ['has_boarded', STOP, `${STOP} AND s.cause <> 'papers-in-doubt'`],
] as const;

/** A partner that she named as linked to her traffickers was out of her case, and its word that her family is safe still let her go. */
export class PapersInDoubt1777000000100 implements MigrationInterface {
  readonly name = 'PapersInDoubt1777000000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(causes(", 'papers-in-doubt'") + HOLD + CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join(''));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION hold_for_partners_papers;
UPDATE stop SET cause = 'stop' WHERE cause = 'papers-in-doubt';
${causes('')}`);
  }
}
