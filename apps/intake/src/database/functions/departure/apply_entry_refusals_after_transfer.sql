-- Applies refused entries again when a case moves to another authority.
CREATE FUNCTION apply_entry_refusals_after_transfer() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM public.apply_entry_refusals(ARRAY[NEW.return_id]);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION apply_entry_refusals_after_transfer FROM PUBLIC;
