-- Ends a linked-case hold only when every link was reviewed, by someone other than the user who registered the case.
CREATE FUNCTION refuse_unreviewed_links() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM public.stop s WHERE s.stop_id = NEW.stop_id AND s.cause = 'same-person') THEN
    RETURN NEW;
  END IF;
  -- Waits for a simultaneous objection on a linked case, which would find this hold still active and add none.
  PERFORM FROM public.planned_return p
  WHERE p.return_id IN (
    SELECT f.earlier_id FROM public.earlier_file f WHERE f.return_id = NEW.return_id
    UNION
    SELECT f.return_id FROM public.earlier_file f WHERE f.earlier_id = NEW.return_id
  )
  ORDER BY p.return_id
  FOR SHARE;
  IF EXISTS (SELECT FROM public.unreviewed_links_of(NEW.return_id))
    OR EXISTS (
      SELECT FROM public.act a
      WHERE a.return_id = NEW.return_id AND a.kind = 'submit' AND NEW.ended_by = ANY (public.accounts_of_person(a.recorded_by))
    )
  THEN
    RAISE EXCEPTION 'The earlier files of this person are reviewed first, by somebody else than who registered this one'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'stop_end_names_earlier_files';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_unreviewed_links FROM PUBLIC;
