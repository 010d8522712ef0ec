-- Applies refused entries again when a case moves to another authority.
CREATE FUNCTION follow_handed_refusals() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM public.follow_refusals(ARRAY[NEW.return_id]);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION follow_handed_refusals FROM PUBLIC;
