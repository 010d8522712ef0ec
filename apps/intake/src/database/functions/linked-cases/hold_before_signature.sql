-- Looks for matches again before a signature, approval or departure, because simultaneous registrations do not see each other. Refuses
-- while a candidate is unscored, or a linked referral's changes have not been copied to the return yet. An approval may still be carried to
-- a new review, since the departure checks again.
CREATE FUNCTION hold_before_signature() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM FROM public.planned_return p WHERE p.return_id = NEW.return_id FOR UPDATE;
  PERFORM public.link_and_hold_cases(ARRAY[NEW.return_id]);
  IF EXISTS (SELECT FROM public.identity_match m WHERE NEW.return_id IN (m.return_id, m.other_return_id) AND NOT m.is_scored)
    OR EXISTS (SELECT FROM public.referral_match m WHERE m.return_id = NEW.return_id AND m.is_due)
  THEN
    IF NOT to_jsonb(NEW) @> '{"kind": "carried"}' THEN
      RAISE EXCEPTION 'A possible identity match is not scored yet' USING ERRCODE = 'check_violation', CONSTRAINT = 'identity_matches_scored';
    END IF;
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION hold_before_signature FROM PUBLIC;
