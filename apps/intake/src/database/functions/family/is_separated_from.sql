-- Whether a family separation currently allows this return to leave without the other.
CREATE FUNCTION is_separated_from(of_return uuid, other uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN public.was_separated_from(of_return, other, 'infinity');
END $$;
REVOKE ALL ON FUNCTION is_separated_from FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_separated_from TO intake_acts;
