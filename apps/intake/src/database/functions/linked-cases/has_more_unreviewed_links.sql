-- Whether unreviewed links remain beyond those shown. At most 100 are shown at a time.
CREATE FUNCTION has_more_unreviewed_links(of_return uuid, shown uuid[]) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.planned_return p
      CROSS JOIN public.unreviewed_links_of(p.return_id) f (file_ref)
    WHERE p.return_id = of_return AND p.organisation = current_setting('app.organisation', true) AND f.file_ref <> ALL (shown)
  );
END $$;
REVOKE ALL ON FUNCTION has_more_unreviewed_links FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_more_unreviewed_links TO intake_acts;
