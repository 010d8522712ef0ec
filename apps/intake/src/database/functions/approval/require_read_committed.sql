-- Refuses other isolation levels. The guards must see rows that were committed while they waited for a lock.
CREATE FUNCTION require_read_committed() RETURNS void
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF current_setting('transaction_isolation') <> 'read committed' THEN
    RAISE EXCEPTION 'Acts and answers of a case are recorded under read committed only'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'read_committed_only';
  END IF;
END $$;
REVOKE ALL ON FUNCTION require_read_committed FROM PUBLIC;
