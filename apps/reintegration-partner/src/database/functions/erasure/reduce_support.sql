-- Removes contact details from the support records of erased cases, or deletes the records and releases their places.
CREATE FUNCTION reduce_support(refs uuid[], left_of_case text) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  IF NOT public.acts_for_the_system() THEN
    RAISE EXCEPTION 'only the service itself reduces cases' USING ERRCODE = 'insufficient_privilege';
  END IF;
  DELETE FROM public.partner_word WHERE case_ref = ANY (refs);
  IF left_of_case = 'facts' THEN
    -- The caseworker and telephone contacts could reveal where the person lives.
    UPDATE public.confirmation
    SET caseworker = NULL,
      alternate = NULL,
      said_by = NULL,
      number_called = NULL,
      document = NULL
    WHERE case_ref = ANY (refs);
    UPDATE public.arrival SET recorded_for = NULL WHERE case_ref = ANY (refs);
    UPDATE public.follow_up SET recorded_for = NULL WHERE case_ref = ANY (refs);
    UPDATE public.concern SET recorded_for = NULL WHERE case_ref = ANY (refs);
    RETURN;
  END IF;
  -- Places still held are given back first.
  UPDATE public.reservation SET released = true WHERE case_ref = ANY (refs) AND NOT released;
  DELETE FROM public.reservation r USING public.confirmation k WHERE k.confirmation_id = r.confirmation_id AND k.case_ref = ANY (refs);
  DELETE FROM public.letter l USING public.offer o WHERE o.offer_id = l.offer_id AND o.case_ref = ANY (refs);
  DELETE FROM public.offer_note WHERE case_ref = ANY (refs);
  DELETE FROM public.confirmation WHERE case_ref = ANY (refs);
  DELETE FROM public.offer WHERE case_ref = ANY (refs);
  DELETE FROM public.concern WHERE case_ref = ANY (refs);
  DELETE FROM public.follow_up WHERE case_ref = ANY (refs);
  DELETE FROM public.arrival WHERE case_ref = ANY (refs);
  DELETE FROM public.support_request WHERE case_ref = ANY (refs);
  DELETE FROM public.support_case WHERE case_ref = ANY (refs);
END $$;
REVOKE ALL ON FUNCTION reduce_support FROM PUBLIC;
GRANT EXECUTE ON FUNCTION reduce_support TO reintegration_partner_app;
