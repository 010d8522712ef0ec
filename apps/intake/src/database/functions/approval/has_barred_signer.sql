-- Whether a signature of this decision no longer counts because of separation of duties.
-- The case then needs a new decision, not a re-confirmation.
CREATE FUNCTION has_barred_signer(of_return uuid, of_revision integer, of_attempt integer) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN 'separation-of-duties' = ANY (public.signature_obstacles(of_return, of_revision, of_attempt));
END $$;
REVOKE ALL ON FUNCTION has_barred_signer FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_barred_signer TO intake_acts, intake_projections, intake_worker;
