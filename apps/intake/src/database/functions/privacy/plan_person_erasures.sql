-- Plans the erasure of people who were removed from a return before the given time.
CREATE FUNCTION plan_person_erasures(at timestamptz, left_before timestamptz, most integer) RETURNS integer
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
DECLARE
  planned int;
BEGIN
  INSERT INTO public.erasure (erasure_id, return_id, part, person_ref, cause, asked_by, asked_at)
  SELECT gen_random_uuid(), n.return_id, 'person', n.person_ref, 'retention', 'system', at
  FROM public.person n
  WHERE n.left_at <= left_before
    AND n.erased_at IS NULL
    AND NOT EXISTS (SELECT FROM public.erasure e WHERE e.return_id = n.return_id AND (e.part = 'file' OR e.person_ref = n.person_ref))
    AND public.retention_hold(n.return_id) IS NULL
  LIMIT most
  ON CONFLICT DO NOTHING;
  GET DIAGNOSTICS planned = ROW_COUNT;
  RETURN planned;
END $$;
REVOKE ALL ON FUNCTION plan_person_erasures FROM PUBLIC;
GRANT EXECUTE ON FUNCTION plan_person_erasures TO intake_worker;
