-- Compares a traveller who turns out to be a possible child with everybody who shares one of these tokens, and queues their matches for
-- rescoring.
CREATE FUNCTION compare_as_child(of_return uuid, who uuid, tokens bigint[]) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT public.is_own_or_invited(of_return) THEN
    RAISE EXCEPTION 'The case is not the caller''s' USING ERRCODE = 'insufficient_privilege';
  END IF;
  UPDATE public.person_token t SET tentative = true
  WHERE t.return_id = of_return AND t.person_ref = who AND t.token = ANY (tokens) AND NOT t.tentative;
  PERFORM public.rescore_matches_of(n.person_ref) FROM public.person n WHERE n.return_id = of_return AND n.person_ref = who;
  PERFORM public.link_and_hold_cases(ARRAY[of_return]);
END $$;
REVOKE ALL ON FUNCTION compare_as_child FROM PUBLIC;
GRANT EXECUTE ON FUNCTION compare_as_child TO intake_acts;
