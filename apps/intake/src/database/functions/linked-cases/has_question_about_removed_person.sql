-- Whether an open question concerns someone who was removed from the return. The others' departure does not answer it.
CREATE FUNCTION has_question_about_removed_person(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  gone CONSTANT uuid[] := ARRAY(SELECT n.person_ref FROM public.person n WHERE n.return_id = of_return AND n.left_at IS NOT NULL);
BEGIN
  IF gone = '{}' THEN
    RETURN false;
  END IF;
  RETURN public.open_questions(of_return) && (
    public.failed_checks_of_removed_persons(of_return) || ARRAY(
      SELECT e.act_id FROM public.evidence e WHERE e.return_id = of_return AND e.outcome = 'adverse' AND public.persons_concerned(e) && gone
    )
  );
END $$;
REVOKE ALL ON FUNCTION has_question_about_removed_person FROM PUBLIC;
