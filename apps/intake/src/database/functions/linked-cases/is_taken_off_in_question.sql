-- Whether an open question concerns someone who was removed from the return. The others' departure does not answer it.
CREATE FUNCTION is_taken_off_in_question(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  gone CONSTANT uuid[] := ARRAY(SELECT n.person_ref FROM public.person n WHERE n.return_id = of_return AND n.left_at IS NOT NULL);
BEGIN
  IF gone = '{}' THEN
    RETURN false;
  END IF;
  RETURN public.open_questions(of_return) && (
    public.looks_at_taken_off(of_return) || ARRAY(
      SELECT e.act_id FROM public.evidence e WHERE e.return_id = of_return AND e.outcome = 'adverse' AND public.persons_concerned(e) && gone
    )
  );
END $$;
REVOKE ALL ON FUNCTION is_taken_off_in_question FROM PUBLIC;
