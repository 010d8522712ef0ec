-- Removes the services and risk factors of reduced cases, because a code such as SV-25 or RF-17 implies a fact that was erased.
CREATE FUNCTION erase_revealing_codes(of_returns uuid[]) RETURNS void
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  UPDATE public.return_revision SET added_services = '{}' WHERE return_id = ANY (of_returns) AND added_services <> '{}';
  UPDATE public.approval SET required_services = '{}' WHERE return_id = ANY (of_returns);
  UPDATE public.risk_review SET factors = '{}' WHERE return_id = ANY (of_returns);
END $$;
REVOKE ALL ON FUNCTION erase_revealing_codes FROM PUBLIC;
