-- Deletes a case's disclosures.
-- For a whole case, it also deletes everything encrypted, the index tokens and any text that may describe the person. Codes stay.
CREATE FUNCTION erase_encrypted_contents(of_erasure uuid, of_commitment text, at timestamptz) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  e public.erasure;
BEGIN
  SELECT x.* INTO e FROM public.erasure x WHERE x.erasure_id = of_erasure AND x.key_destroyed_at IS NULL FOR UPDATE SKIP LOCKED;
  IF NOT FOUND THEN
    RETURN false;
  END IF;
  DELETE FROM public.return_disclosure x WHERE x.return_id = e.return_id;
  -- Both may reveal a disclosure.
  DELETE FROM public.waiting_change x WHERE x.return_id = e.return_id;
  UPDATE public.external_reference x SET cell_digests = NULL WHERE x.return_id = e.return_id AND x.cell_digests IS NOT NULL;
  IF e.part = 'file' THEN
    -- Waits for any transaction that is writing to the case, so that its text is erased too.
    PERFORM FROM public.planned_return p WHERE p.return_id = e.return_id FOR UPDATE;
    DELETE FROM public.person_identity x WHERE x.return_id = e.return_id;
    DELETE FROM public.person_token x WHERE x.return_id = e.return_id;
    DELETE FROM public.place_of_risk x WHERE x.return_id = e.return_id;
    DELETE FROM public.external_reference x WHERE x.return_id = e.return_id;
    DELETE FROM public.case_note x WHERE x.return_id = e.return_id;
    PERFORM public.erase_observations(e.return_id);
    PERFORM public.erase_plans(e.return_id);
    DELETE FROM public.fact_hint x WHERE x.return_id = e.return_id;
    DELETE FROM public.document_call x WHERE x.return_id = e.return_id AND x.supplied_at IS NULL;
    UPDATE public.document_call x SET sealed = NULL WHERE x.return_id = e.return_id;
    DELETE FROM public.case_key x WHERE x.return_id = e.return_id;
    UPDATE public.return_revision x SET excluded_places = '{}' WHERE x.return_id = e.return_id AND x.excluded_places <> '{}';
    UPDATE public.evidence x
    SET issuer = NULL,
      issuer_mark = NULL,
      document = NULL,
      sealed_text = NULL,
      measures = NULL
    WHERE x.return_id = e.return_id AND num_nonnulls(x.issuer_mark, x.issuer, x.document, x.sealed_text) > 0;
    UPDATE public.departure x
    SET left_by = NULL,
      known_through = NULL
    WHERE x.return_id = e.return_id;
    UPDATE public.act x
    SET sealed = NULL,
      text_mark = NULL,
      on_behalf_of = NULL
    WHERE x.return_id = e.return_id;
    UPDATE public.decision x
    SET answers = (
      SELECT coalesce(jsonb_agg(jsonb_build_object('code', a.answer -> 'code')), '[]') FROM jsonb_array_elements(x.answers) a (answer)
    )
    WHERE x.return_id = e.return_id AND x.answers <> '[]';
  END IF;
  UPDATE public.erasure x
  SET contents_erased_at = coalesce(x.contents_erased_at, at),
    commitment = coalesce(x.commitment, of_commitment)
  WHERE x.erasure_id = of_erasure;
  RETURN true;
END $$;
REVOKE ALL ON FUNCTION erase_encrypted_contents FROM PUBLIC;
