-- Records which physical database this is, and returns true if that changed.
-- A dump, a point-in-time recovery or a promoted standby changes the server id, table id or timeline. Intake then suspends every authority.
CREATE FUNCTION note_restore() RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF EXISTS (
    SELECT FROM public.database_copy d
    WHERE d.mark = concat((SELECT system_identifier FROM pg_control_system()), '/', 'public.planned_return'::regclass::oid) || '/' || left(
      pg_walfile_name(pg_current_wal_lsn()),
      8
    )
  ) THEN
    RETURN false;
  END IF; -- Called often, so the usual case takes no lock.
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
