-- Plans the erasure of a person's disclosures as soon as the case is closed.
CREATE FUNCTION plan_disclosure_erasures(at timestamptz, most integer) RETURNS integer
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
DECLARE
  planned int;
BEGIN
  INSERT INTO public.erasure (erasure_id, return_id, part, cause, asked_by, asked_at)
  SELECT gen_random_uuid(), d.return_id, 'disclosures', 'closing', 'system', at
  FROM (
    SELECT x.return_id FROM public.return_disclosure x
    UNION
    SELECT x.return_id FROM public.assessment_draft x WHERE x.part_id = 'disclosures'
  ) d
    JOIN public.planned_return p USING (return_id)
  WHERE p.state = 'closed'
    AND NOT EXISTS (SELECT FROM public.erasure e WHERE e.return_id = d.return_id AND e.part = 'disclosures' AND e.key_destroyed_at IS NULL)
  LIMIT most
  ON CONFLICT DO NOTHING;
  GET DIAGNOSTICS planned = ROW_COUNT;
  RETURN planned;
END $$;
REVOKE ALL ON FUNCTION plan_disclosure_erasures FROM PUBLIC;
GRANT EXECUTE ON FUNCTION plan_disclosure_erasures TO intake_worker;
