-- Refuses a lower revision, a changed submission time, or a change of family without the required decision.
CREATE FUNCTION refuse_rewritten_return() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NEW.revision < OLD.revision OR (OLD.submitted_at IS NOT NULL AND NEW.submitted_at IS DISTINCT FROM OLD.submitted_at) THEN
    RAISE EXCEPTION 'A revision only goes up and a submission stays'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'planned_return_only_forward';
  END IF;
  IF OLD.party_id IS DISTINCT FROM NEW.party_id
    AND OLD.submitted_at IS NOT NULL
    AND NEW.former_parties IS NOT DISTINCT FROM OLD.former_parties
    AND EXISTS (SELECT FROM public.party f WHERE f.party_id = OLD.party_id AND f.kind = 'family')
  THEN
    RAISE EXCEPTION 'A return leaves its family only by a recorded decision'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'planned_return_family_together';
  END IF;
  IF OLD.party_id IS DISTINCT FROM NEW.party_id
    AND OLD.former_parties IS NOT NULL
    AND public.app_has_role('senior-officer') IS NOT TRUE
  THEN
    RAISE EXCEPTION 'A senior officer ties who was taken out of a family'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'planned_return_tied_again';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_rewritten_return FROM PUBLIC;
