-- Records that a case has a key when something is encrypted for it. The writer may not be allowed to see that row.
CREATE FUNCTION record_case_key() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  INSERT INTO public.case_key (return_id, created_at) VALUES (NEW.return_id, public.guard_now()) ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION record_case_key FROM PUBLIC;
