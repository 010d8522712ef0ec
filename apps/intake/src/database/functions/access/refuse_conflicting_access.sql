-- Refuses access on the person's behalf to anyone who granted it or has worked on the case for an authority.
CREATE FUNCTION refuse_conflicting_access() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  person CONSTANT text[] := public.accounts_of_person(NEW.user_id);
BEGIN
  IF NEW.granted_by = ANY (person)
    OR EXISTS (
      SELECT FROM public.act a
        JOIN public.planned_return p USING (return_id)
      WHERE a.return_id = NEW.return_id
        AND a.recorded_by = ANY (person)
        AND (a.whose <> 'assessor' OR NEW.role <> 'assessor')
        AND (
          a.organisation = p.organisation
          OR a.organisation IN (SELECT h.organisation FROM public.act h WHERE h.return_id = NEW.return_id AND h.kind = 'hand-over-case')
        )
    )
  THEN
    RAISE EXCEPTION 'One person on both sides of a case: separation-of-duties'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'one_pair_of_eyes';
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION refuse_conflicting_access FROM PUBLIC;
