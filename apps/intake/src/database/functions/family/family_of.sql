-- Lists the other returns of the same family.
CREATE FUNCTION family_of(of_return uuid) RETURNS uuid[]
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    SELECT o.return_id
    FROM public.planned_return p
      JOIN public.party f USING (party_id)
      JOIN public.planned_return o USING (party_id)
    WHERE p.return_id = of_return AND f.kind = 'family' AND o.return_id <> of_return
  );
END $$;
REVOKE ALL ON FUNCTION family_of FROM PUBLIC;
