-- Lists a person's reference, and their earlier references on the same return. A corrected name or birth date creates a new reference.
CREATE FUNCTION person_entries(who uuid) RETURNS uuid[]
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN who || ARRAY(
    SELECT entry.person_ref
    FROM public.person n
      JOIN public.person entry USING (return_id)
    WHERE n.person_ref = who
      AND entry.left_at IS NOT NULL
      AND entry.added_at < n.added_at
      AND (entry.role = 'principal' AND n.role = 'principal' OR public.entered_again(entry.person_ref) = who)
  );
END $$;
REVOKE ALL ON FUNCTION person_entries FROM PUBLIC;
