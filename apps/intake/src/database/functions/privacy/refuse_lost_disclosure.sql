-- Refuses a revision that treats an erased disclosure as withdrawn.
CREATE FUNCTION refuse_lost_disclosure() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF
    EXISTS (
      SELECT FROM public.return_revision v
      WHERE v.return_id = NEW.return_id AND v.revision = NEW.revision - 1 AND v.facts ->> 'exposedGroup' = 'yes'
    )
    AND NOT EXISTS (SELECT FROM public.return_disclosure x WHERE x.return_id = NEW.return_id)
  THEN
    RAISE EXCEPTION 'What the person disclosed was erased, not taken back'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'return_revision_keeps_disclosure';
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION refuse_lost_disclosure FROM PUBLIC;
