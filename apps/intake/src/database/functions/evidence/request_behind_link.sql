-- Returns the authority and validity of an evidence request, for a caller who has only its signed link.
CREATE FUNCTION request_behind_link(of_request uuid)
RETURNS TABLE (authority text, link_number integer, due_on text, link_expires_at timestamptz, answered_at timestamptz, ended_at timestamptz)
LANGUAGE sql STABLE SECURITY DEFINER SET search_path = public, pg_temp AS $$
  SELECT p.organisation, r.link_number, r.due_on::text, r.link_expires_at, r.answered_at, r.ended_at
  FROM public.evidence_request r
    JOIN public.planned_return p USING (return_id)
  WHERE r.evidence_request_id = of_request
$$;
REVOKE ALL ON FUNCTION request_behind_link FROM PUBLIC;
GRANT EXECUTE ON FUNCTION request_behind_link TO intake_acts;
