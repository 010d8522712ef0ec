-- Whether unreviewed links remain beyond those shown. At most 100 are shown at a time.
CREATE FUNCTION has_further_files(of_return uuid, shown uuid[]) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.planned_return p
      CROSS JOIN public.unnamed_earlier_files(p.return_id) f (file_ref)
    WHERE p.return_id = of_return AND p.organisation = current_setting('app.organisation', true) AND f.file_ref <> ALL (shown)
  );
END $$;
REVOKE ALL ON FUNCTION has_further_files FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_further_files TO intake_acts;
