-- Refuses the row with the trigger's argument as the message. The trigger's WHEN clause holds the rule.
CREATE FUNCTION refuse_row() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RAISE EXCEPTION '%', TG_ARGV[0] USING ERRCODE = 'check_violation', CONSTRAINT = TG_NAME;
END $$;
REVOKE ALL ON FUNCTION refuse_row FROM PUBLIC;
