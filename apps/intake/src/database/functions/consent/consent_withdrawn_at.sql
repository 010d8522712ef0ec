-- Returns when consent to return was last withdrawn, on this or a linked case. Null means never.
CREATE FUNCTION consent_withdrawn_at(of_return uuid) RETURNS timestamptz
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN greatest(public.consent_withdrawn_within(of_return), (SELECT max(n.said_no) FROM public.linked_consent_withdrawals(of_return) n));
END $$;
REVOKE ALL ON FUNCTION consent_withdrawn_at FROM PUBLIC;
GRANT EXECUTE ON FUNCTION consent_withdrawn_at TO intake_acts;
