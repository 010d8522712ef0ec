-- Deletes the data of one planned erasure: a person, health reports, disclosures or the whole case. Returns false if another worker has it.
CREATE FUNCTION erase_contents(of_erasure uuid, of_commitment text, at timestamptz) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
DECLARE
  e public.erasure;
BEGIN
  SELECT x.* INTO e FROM public.erasure x WHERE x.erasure_id = of_erasure AND x.key_destroyed_at IS NULL FOR UPDATE SKIP LOCKED;
  IF NOT FOUND THEN
    RETURN false;
  END IF;

  IF e.part IN ('person', 'file') THEN
    -- Waits for any transaction that is writing to the case.
    PERFORM FROM public.planned_return p WHERE p.return_id = e.return_id FOR UPDATE;
    UPDATE public.person n
    SET erased_at = at,
      entered_as = CASE
        WHEN e.part = 'person' THEN public.entered_again(n.person_ref)
      END
    WHERE n.return_id = e.return_id AND n.erased_at IS NULL AND (e.part = 'file' OR n.person_ref = e.person_ref);
    -- A match would say whose case this was.
    DELETE FROM public.referral_match m WHERE m.return_id = e.return_id AND (e.part = 'file' OR m.person_ref = e.person_ref);
    DELETE FROM public.person_card c WHERE c.return_id = e.return_id AND (e.part = 'file' OR c.person_ref = e.person_ref);
  END IF;
  PERFORM public.keep_erased_matches(e.return_id);
  PERFORM public.erase_assessment(e);
  IF e.part = 'person' THEN
    DELETE FROM public.person_identity x WHERE x.person_ref = e.person_ref;
    DELETE FROM public.person_token x WHERE x.return_id = e.return_id AND x.person_ref = e.person_ref;
    DELETE FROM public.external_reference x WHERE x.return_id = e.return_id AND x.person_ref = e.person_ref;
    DELETE FROM public.waiting_change x WHERE x.return_id = e.return_id AND x.person_ref = e.person_ref;
    -- Whoever has the key could test guesses against the digest of a single cell.
    UPDATE public.external_reference x SET cell_digests = NULL WHERE x.return_id = e.return_id AND x.cell_digests IS NOT NULL;
    UPDATE public.erasure x
    SET contents_erased_at = coalesce(x.contents_erased_at, at),
      commitment = coalesce(x.commitment, of_commitment)
    WHERE x.erasure_id = of_erasure;
    RETURN true;
  END IF;
  IF e.part <> 'reports' THEN
    RETURN public.erase_encrypted_contents(of_erasure, of_commitment, at);
  END IF;
  DELETE FROM public.evidence_file_key k WHERE k.return_id = e.return_id AND k.is_report;
  UPDATE public.document_call c SET sealed = NULL WHERE c.return_id = e.return_id AND c.is_report AND c.sealed IS NOT NULL;
  UPDATE public.erasure x
  SET contents_erased_at = coalesce(x.contents_erased_at, at),
    commitment = coalesce(x.commitment, of_commitment)
  WHERE x.erasure_id = of_erasure;
  RETURN true;
END $$;
REVOKE ALL ON FUNCTION erase_contents FROM PUBLIC;
GRANT EXECUTE ON FUNCTION erase_contents TO intake_worker;
