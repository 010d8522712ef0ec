CREATE FUNCTION note_restore() RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF EXISTS (
    SELECT
    FROM public.database_copy d
    WHERE d.mark = concat((SELECT system_identifier FROM pg_control_system()), '/', 'public.planned_return'::regclass::oid) || '/' || left(
      pg_walfile_name(pg_current_wal_lsn()),
      8
    )
  )
  THEN
    RETURN false;
  END IF; -- asked all the time, so without a lock
  INSERT INTO public.database_copy AS c
  VALUES (
    concat((SELECT system_identifier FROM pg_control_system()), '/', 'public.planned_return'::regclass::oid) || '/' || left(
      pg_walfile_name(pg_current_wal_lsn()),
      8
    )
  )
  ON CONFLICT (only_row) DO UPDATE SET mark = excluded.mark WHERE c.mark <> excluded.mark;
  RETURN FOUND;
END $$;
REVOKE ALL ON FUNCTION note_restore FROM PUBLIC;
GRANT EXECUTE ON FUNCTION note_restore TO intake_worker;
