-- Refuses to end a referral hold while a match holds the return. The system ends only such holds, and nobody else ends them.
CREATE FUNCTION refuse_ending_referral_hold() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  for_referral CONSTANT boolean := EXISTS (SELECT FROM public.stop s WHERE s.stop_id = NEW.stop_id AND s.cause = 'referral');
BEGIN
  IF for_referral <> (NEW.ended_role = 'system')
    OR for_referral AND EXISTS (SELECT FROM public.referral_match m WHERE m.return_id = NEW.return_id AND m.holds)
  THEN
    RAISE EXCEPTION 'A referral hold ends only with its protection check' USING ERRCODE = 'check_violation', CONSTRAINT = TG_NAME;
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_ending_referral_hold FROM PUBLIC;
