-- Marks erasures as unconfirmed when a restored key store has brought their keys back.
CREATE FUNCTION record_restored_keys(erasures uuid[]) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  UPDATE public.erasure
  SET is_key_back = true,
    confirmed_by = NULL,
    confirmed_at = NULL
  WHERE erasure_id = ANY (erasures) AND part IN ('disclosures', 'reports') AND NOT is_key_back;
END $$;
REVOKE ALL ON FUNCTION record_restored_keys FROM PUBLIC;
GRANT EXECUTE ON FUNCTION record_restored_keys TO intake_worker;
