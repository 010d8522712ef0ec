-- Refuses evidence or a retraction added to a revision that is already superseded or reviewed.
CREATE FUNCTION refuse_late_evidence() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  -- The owner, who could drop this trigger, may repair history.
  IF pg_has_role(session_user, current_user, 'MEMBER') THEN
    RETURN NULL;
  END IF;
  IF EXISTS (
    SELECT FROM (SELECT DISTINCT x.return_id, x.revision FROM filed x OFFSET 0) f
    -- Evidence written in the same transaction as its revision is always accepted.
    WHERE CASE
      WHEN (
        SELECT v.xmin FROM public.return_revision v WHERE v.return_id = f.return_id AND v.revision = f.revision
      ) = pg_current_xact_id()::xid THEN false
      ELSE f.revision < (SELECT p.revision FROM public.planned_return p WHERE p.return_id = f.return_id)
      OR f.revision <= (SELECT max(r.revision) FROM public.risk_review r WHERE r.return_id = f.return_id)
    END
  ) THEN
    RAISE EXCEPTION 'A paper is filed or taken back by a new revision' USING ERRCODE = 'check_violation', CONSTRAINT = TG_NAME;
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION refuse_late_evidence FROM PUBLIC;
