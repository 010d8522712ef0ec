-- Finds people in the caller's own cases by blind-index tokens, newest first. Monitors find nobody.
CREATE FUNCTION find_by_tokens(tokens bigint[], most integer) RETURNS SETOF uuid
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  IF public.app_has_role('monitor') THEN
    RETURN;
  END IF;
  RETURN QUERY SELECT DISTINCT f.person_ref
    FROM unnest(tokens) AS x (token)
      CROSS JOIN LATERAL (
        SELECT t.person_ref
        FROM public.person_token t
          JOIN public.planned_return p USING (return_id)
        WHERE t.token = x.token AND p.organisation = current_setting('app.organisation', true)
        ORDER BY t.person_ref DESC
        LIMIT most
      ) f
    ORDER BY f.person_ref DESC
    LIMIT most;
END $$;
REVOKE ALL ON FUNCTION find_by_tokens FROM PUBLIC;
GRANT EXECUTE ON FUNCTION find_by_tokens TO intake_acts;
