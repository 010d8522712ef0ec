-- Lists unreviewed_links() for one return.
CREATE FUNCTION unnamed_earlier_files(of_return uuid) RETURNS SETOF uuid
LANGUAGE plpgsql ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT u.file_ref FROM public.unnamed_files(ARRAY[of_return], ARRAY[of_return]) u;
END $$;
REVOKE ALL ON FUNCTION unnamed_earlier_files FROM PUBLIC;
