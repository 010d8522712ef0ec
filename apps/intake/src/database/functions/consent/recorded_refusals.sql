-- Lists a person's refusals of a consent on their own case: as a consent entry or as a fact, and under this or an earlier reference.
-- `answerable_by` holds the references whose later consent can answer it. It leaves out a companion who only resembles this person.
CREATE FUNCTION recorded_refusals(of_person uuid, of_code text)
RETURNS TABLE (said_at timestamptz, said_in uuid, is_former boolean, answerable_by uuid[])
LANGUAGE plpgsql STABLE ROWS 1 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  entries CONSTANT uuid[] := public.person_entries(of_person);
  n public.person;
BEGIN
  SELECT x.* INTO n FROM public.person x WHERE x.person_ref = of_person;
  RETURN QUERY SELECT k.at, k.act_id, k.person_ref <> of_person,
      CASE
        WHEN n.role = 'principal' AND entry.role = 'principal' THEN entries
        ELSE ARRAY[of_person, k.person_ref]
      END
    FROM public.consent k
      JOIN public.person entry USING (person_ref)
      JOIN public.act t USING (act_id)
    WHERE k.person_ref = ANY (entries) AND k.code = of_code AND NOT k.given AND (k.person_ref = of_person OR t.recorded_at <= entry.left_at);
  IF n.role = 'principal' THEN
    RETURN QUERY SELECT f.said_at, f.said_in, f.recorded_at < n.added_at, entries
      FROM public.refusals_by_fact(n.return_id, of_code) f
      WHERE f.recorded_at < coalesce(n.left_at, 'infinity');
  END IF;
END $$;
REVOKE ALL ON FUNCTION recorded_refusals FROM PUBLIC;
