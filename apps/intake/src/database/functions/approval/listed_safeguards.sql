-- Expands a review's compact list of safeguards into one row per safeguard.
CREATE FUNCTION listed_safeguards(safeguards jsonb) RETURNS TABLE (code text, status text, effect text, residual jsonb)
LANGUAGE plpgsql IMMUTABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY
    SELECT n.code, 'not-applicable', 'advisory', NULL::jsonb FROM jsonb_array_elements_text(safeguards -> 'na') n (code)
    UNION ALL
    SELECT m.code, 'satisfied', 'advisory', NULL FROM jsonb_array_elements_text(safeguards -> 'met') m (code)
    UNION ALL
    SELECT o.g ->> 'code', 'open', o.g ->> 'effect', NULL FROM jsonb_array_elements(safeguards -> 'open') o (g)
    UNION ALL
    SELECT w.g ->> 'code', 'residual', w.g ->> 'effect', w.g -> 'residual' FROM jsonb_array_elements(safeguards -> 'residual') w (g);
END $$;
REVOKE ALL ON FUNCTION listed_safeguards FROM PUBLIC;
GRANT EXECUTE ON FUNCTION listed_safeguards TO intake_acts;
