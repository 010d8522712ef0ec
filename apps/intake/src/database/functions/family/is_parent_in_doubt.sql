-- Whether a child is said to travel with a parent, but no usable parent is named. Age alone never proves kinship.
CREATE FUNCTION is_parent_in_doubt(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT public.has_parent_elsewhere(of_return) THEN
    RETURN false;
  END IF;
  RETURN public.is_named_parent_gone(of_return) OR public.named_parent(of_return) IS NULL;
END $$;
REVOKE ALL ON FUNCTION is_parent_in_doubt FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_parent_in_doubt TO intake_acts;
