-- Whether the review treats the principal as an adult: the guardian safeguard (SG-31) does not apply.
CREATE FUNCTION is_reviewed_as_adult(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN coalesce((public.review_of_age(of_return)).safeguards -> 'na' ? 'SG-31', false);
END $$;
REVOKE ALL ON FUNCTION is_reviewed_as_adult FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_reviewed_as_adult TO intake_acts;
