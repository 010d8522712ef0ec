-- Returns SG-23 if a voluntary return lacks consent. For a forced return, returns T-09 during the 30 days after consent was withdrawn.
CREATE FUNCTION consent_obstacles(of_return uuid) RETURNS text[]
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF (
    SELECT v.own_wish
    FROM public.return_revision v
      JOIN public.planned_return p USING (return_id, revision)
    WHERE v.return_id = of_return
  ) THEN
    RETURN CASE
      WHEN public.is_consent_missing(of_return) THEN '{SG-23}'
      ELSE '{}'
    END;
  END IF;
  RETURN CASE
    WHEN public.consent_withdrawn_at(of_return) + interval '30 days' > public.guard_now() THEN '{T-09}'
    ELSE '{}'
  END;
END $$;
REVOKE ALL ON FUNCTION consent_obstacles FROM PUBLIC;
