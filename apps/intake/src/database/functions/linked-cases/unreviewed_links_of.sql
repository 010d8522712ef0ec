-- Lists unreviewed_links() for one return.
CREATE FUNCTION unreviewed_links_of(of_return uuid) RETURNS SETOF uuid
LANGUAGE plpgsql ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT u.file_ref FROM public.unreviewed_links(ARRAY[of_return], ARRAY[of_return]) u;
END $$;
REVOKE ALL ON FUNCTION unreviewed_links_of FROM PUBLIC;
