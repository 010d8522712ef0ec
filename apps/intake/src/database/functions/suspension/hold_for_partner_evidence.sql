-- Holds cases that rely on favourable evidence from a partner, after a partner was barred or suspended.
-- The caller holds the locks of the cases.
CREATE FUNCTION hold_for_partner_evidence(case_refs uuid[]) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
DECLARE
  actor CONSTANT text := 'system|papers-in-doubt';
  at CONSTANT timestamptz := public.guard_now();
BEGIN
  WITH
    held AS MATERIALIZED (
      SELECT p.return_id, p.case_ref, p.organisation, gen_random_uuid() AS act_id
      FROM public.planned_return p
      WHERE p.case_ref = ANY (case_refs)
        AND p.state <> 'draft'
        AND NOT EXISTS (SELECT FROM public.erasure x WHERE x.return_id = p.return_id AND x.part = 'file')
        AND EXISTS (
          SELECT FROM public.evidence e
          WHERE e.return_id = p.return_id
            AND e.issuer_role = 'partner'
            AND e.outcome = 'favourable'
            AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = e.return_id AND x.evidence_id = e.evidence_id)
        )
    ),
    acted AS (
      INSERT INTO public.act (act_id, return_id, kind, whose, recorded_by, organisation, channel, happened_at, recorded_at, payload)
      SELECT h.act_id, h.return_id, 'stop', 'system', actor, h.organisation, 'api', at, at, '{"cause": "papers-in-doubt"}' FROM held h
    ),
    logged AS (
      INSERT INTO public.audit_entry (recorded_at, action, actor, organisation, roles, subject, detail)
      SELECT at, 'return.stop', actor, h.organisation, '{}', h.case_ref::text, '{"act": "stop", "cause": "papers-in-doubt"}' FROM held h
    )
  INSERT INTO public.stop (stop_id, return_id, stopped_by, stopped_role, cause, stopped_at, act_id)
  SELECT gen_random_uuid(), h.return_id, actor, 'system', 'papers-in-doubt', at, h.act_id FROM held h;
END $$;
REVOKE ALL ON FUNCTION hold_for_partner_evidence FROM PUBLIC;
GRANT EXECUTE ON FUNCTION hold_for_partner_evidence TO intake_projections;
