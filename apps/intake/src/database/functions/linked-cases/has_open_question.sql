-- Whether open_questions() lists anything.
CREATE FUNCTION has_open_question(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN public.open_questions(of_return) <> '{}';
END $$;
REVOKE ALL ON FUNCTION has_open_question FROM PUBLIC;
