-- Whether someone on the first return stays, is not on the second return or in its family, and has not left on another case.
CREATE FUNCTION stays_behind(of_return uuid, going uuid) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  along CONSTANT uuid[] := going || ARRAY(SELECT id FROM unnest(public.family_of(going)) id WHERE NOT public.has_left_family(id));
  since CONSTANT timestamptz := (SELECT p.registered_at FROM public.planned_return p WHERE p.return_id = of_return);
BEGIN
  IF of_return = ANY (along) THEN
    RETURN false;
  END IF;
  RETURN EXISTS (
    SELECT n.person_ref FROM public.person n WHERE n.return_id = of_return AND n.left_at IS NULL
    EXCEPT
    SELECT s.here
    FROM public.shared_persons(of_return) s
    WHERE (s.file_id = ANY (along) OR (public.active_departure(s.file_id)).departed_at > since) AND public.is_one_person(s.here, s.there)
  );
END $$;
REVOKE ALL ON FUNCTION stays_behind FROM PUBLIC;
