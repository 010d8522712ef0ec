-- Removes an adult from a family when a senior officer records that action, and holds every member for reassessment.
CREATE FUNCTION remove_from_family() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  family CONSTANT uuid := (
    SELECT party_id
    FROM public.planned_return p
      JOIN public.party f USING (party_id)
    WHERE p.return_id = NEW.return_id AND f.kind = 'family' AND p.organisation = NEW.organisation
  );
  members CONSTANT uuid[] := ARRAY(
    SELECT p.return_id FROM public.planned_return p WHERE p.party_id = family ORDER BY p.return_id FOR UPDATE
  );
  removed CONSTANT uuid := (
    SELECT p.return_id
    FROM public.planned_return p
    WHERE p.return_id = ANY (members) AND p.organisation = NEW.organisation AND p.case_ref::text = NEW.payload ->> 'removedReturn'
  );
  staying CONSTANT uuid[] := array_remove(members, removed);
BEGIN
  IF (
    public.app_has_role('senior-officer')
    AND NEW.sealed IS NOT NULL
    AND NEW.return_id = ANY (staying)
    AND public.is_reviewed_as_adult(removed)
    AND NOT (public.review_of_age(removed)).child
    AND (
      NEW.payload @> '{"guardianHeard": true}'
      OR NOT EXISTS (SELECT FROM unnest(staying) id WHERE (public.review_of_age(id)).child IS NOT FALSE)
    )
  ) IS NOT TRUE THEN
    RAISE EXCEPTION 'A senior officer takes an adult out of a family, with reasons and the guardian heard'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'planned_return_family_together';
  END IF;
  -- Once one of them has left, refusing gains nothing: people must be alerted.
  IF (public.active_departure(removed)).departure_id IS NULL
    AND EXISTS (
      SELECT FROM public.journey_return his
        JOIN public.journey j USING (journey_id, version)
        JOIN public.journey_return hers USING (journey_id, version)
      WHERE his.return_id = removed
        AND hers.return_id = ANY (staying)
        AND NOT j.cancelled
        AND j.arrives_at > public.guard_now()
        AND j.version = public.newest_journey_version(j.journey_id)
        AND (public.active_departure(hers.return_id)).departure_id IS NULL
    )
  THEN
    RAISE EXCEPTION 'They share a coming journey' USING ERRCODE = 'check_violation', CONSTRAINT = 'act_no_shared_journey';
  END IF;
  UPDATE public.planned_return p
  SET party_id = NULL,
    former_parties = p.former_parties || family
  WHERE p.return_id = removed;
  -- All were assessed as one family. The removed person is held too, so that nobody is sent ahead without their lawyer's knowledge.
  -- The negative version cannot collide with that of a report or an earlier hold.
  PERFORM public.hold_for_danger(p.return_id, -1 - p.guard_version::integer, NULL, p.return_id)
  FROM public.planned_return p
  WHERE p.return_id = ANY (members);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION remove_from_family FROM PUBLIC;
