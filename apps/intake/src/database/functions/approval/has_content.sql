-- Whether an evidence record has content: it was written in the product, has a file, or is its issuer's own entry.
-- An entry alone is no risk assessment, safety plan or senior review, and a reference is never content.
CREATE FUNCTION has_content(e evidence) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF e.is_written OR (e.basis = 'issued' OR e.issuer_role = 'officer') AND e.kind NOT IN ('EV-01', 'EV-02', 'EV-34') THEN
    RETURN true;
  END IF;
  RETURN EXISTS (SELECT FROM public.evidence_document d WHERE d.return_id = e.return_id AND d.evidence_id = e.evidence_id);
END $$;
REVOKE ALL ON FUNCTION has_content FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_content TO intake_acts;
