-- Refuses the approval or departure of a person who shares a partner or journey with a removed relative.
-- The relative's own return is not refused, because that would tell their side where the person is going.
CREATE FUNCTION refuse_sharing_with_removed_relative() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF public.shares_with_removed_relative(NEW.return_id) THEN
    RAISE EXCEPTION 'A removed relative has the same partner or journey' USING ERRCODE = 'check_violation', CONSTRAINT = 'kept_apart';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_sharing_with_removed_relative FROM PUBLIC;
