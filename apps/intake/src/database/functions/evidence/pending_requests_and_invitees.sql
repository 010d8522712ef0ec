-- Returns a case's open evidence requests and invited roles, which decide whose turn it is.
CREATE FUNCTION pending_requests_and_invitees(of_return uuid) RETURNS json
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN json_build_object(
    'requests',
    (
      SELECT
        coalesce(json_agg(json_build_object('issuer', r.issuer_role, 'until', extract(epoch FROM r.link_expires_at)::float8 * 1000)), '[]')
      FROM public.evidence_request r
      WHERE r.return_id = of_return
        AND r.answered_at IS NULL
        AND r.ended_at IS NULL
        AND (SELECT k.organisation FROM public.act k WHERE k.act_id = r.act_id) = (
          SELECT p.organisation FROM public.planned_return p WHERE p.return_id = of_return
        )
    ),
    'invited',
    (SELECT coalesce(json_agg(DISTINCT a.role), '[]') FROM public.case_access a WHERE a.return_id = of_return AND a.ended_at IS NULL)
  );
END $$;
REVOKE ALL ON FUNCTION pending_requests_and_invitees FROM PUBLIC;
GRANT EXECUTE ON FUNCTION pending_requests_and_invitees TO intake_acts, intake_projections, intake_worker;
