-- Returns a digest of a case's open questions, which another authority can compare without reading them.
CREATE FUNCTION questions_digest(questions uuid[]) RETURNS text
LANGUAGE plpgsql IMMUTABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN left(encode(sha256(convert_to(array_to_string(ARRAY(SELECT q FROM unnest(questions) q ORDER BY q), ','), 'UTF8')), 'hex'), 32);
END $$;
REVOKE ALL ON FUNCTION questions_digest FROM PUBLIC;
