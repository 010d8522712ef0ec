-- Refuses departures on a restored database or a promoted standby until intake has recorded the restore. The copy may have lost a stop.
CREATE FUNCTION refuse_departure_after_restore() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT EXISTS (
    SELECT FROM public.database_copy d
    WHERE d.mark = concat((SELECT system_identifier FROM pg_control_system()), '/', 'public.planned_return'::regclass::oid) || '/' || left(
      pg_walfile_name(pg_current_wal_lsn()),
      8
    )
  ) THEN
    RAISE EXCEPTION 'The database may have lost a stop' USING ERRCODE = 'check_violation', CONSTRAINT = 'departure_after_restore';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_departure_after_restore FROM PUBLIC;
