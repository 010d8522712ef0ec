-- Lists travellers who withdrew consent on a linked case, in any role, with the latest time.
CREATE FUNCTION linked_consent_withdrawals(of_return uuid) RETURNS TABLE (person_ref uuid, said_no timestamptz)
LANGUAGE plpgsql SECURITY DEFINER ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM FROM public.earlier_file link WHERE link.return_id = of_return OR link.earlier_id = of_return;
  IF NOT FOUND THEN
    RETURN;
  END IF;
  RETURN QUERY SELECT s.person_ref, s.at
    FROM (
      SELECT n.person_ref,
        greatest(public.consent_withdrawn_elsewhere(of_return, n.person_ref), public.refused_as_companion_at(of_return, n.person_ref)) AS at
      FROM public.person n
      WHERE n.return_id = of_return AND n.left_at IS NULL
    ) s
    WHERE s.at IS NOT NULL;
END $$;
REVOKE ALL ON FUNCTION linked_consent_withdrawals FROM PUBLIC;
