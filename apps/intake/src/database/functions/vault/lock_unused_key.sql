-- Whether nothing is encrypted with this part's key, and nothing can be until the transaction ends. It never waits.
CREATE FUNCTION lock_unused_key(of_return uuid, of_part text) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM FROM public.planned_return p WHERE p.return_id = of_return FOR UPDATE SKIP LOCKED;
  IF NOT FOUND OR NOT pg_try_advisory_xact_lock(hashtext('sealing'), hashtext(of_return::text)) THEN
    RETURN false;
  END IF;
  IF of_part = 'disclosures' THEN
    RETURN NOT EXISTS (SELECT FROM public.return_disclosure d WHERE d.return_id = of_return);
  END IF;
  RETURN NOT EXISTS (SELECT FROM public.evidence_file_key k WHERE k.return_id = of_return AND k.is_apart)
  AND NOT EXISTS (SELECT FROM public.document_call c WHERE c.return_id = of_return AND c.is_apart AND c.sealed IS NOT NULL);
END $$;
REVOKE ALL ON FUNCTION lock_unused_key FROM PUBLIC;
GRANT EXECUTE ON FUNCTION lock_unused_key TO intake_worker;
