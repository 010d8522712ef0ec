-- Lists a case's open questions that apply to one linked case only: relatives left behind, and a representative or guardian without access
-- to it. For an undecided weak match, it lists the consent refusals instead. Applying them to all linked cases would reveal the new case to
-- people removed from the old one.
CREATE FUNCTION questions_for_linked_case(of_return uuid, going uuid) RETURNS uuid[]
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  is_ended CONSTANT boolean := (SELECT p.state IN ('withdrawn', 'closed') FROM public.planned_return p WHERE p.return_id = of_return);
  goes_on CONSTANT boolean := (SELECT p.state FROM public.planned_return p WHERE p.return_id = going) IN (
    'under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended'
  );
  together uuid[];
BEGIN
  IF NOT goes_on OR NOT (public.active_departure(of_return)).departure_id IS NULL THEN
    RETURN '{}';
  END IF;
  IF NOT EXISTS (SELECT FROM public.shared_persons(of_return) s WHERE s.file_id = going) THEN
    RETURN ARRAY(
      SELECT DISTINCT unnest(public.consent_refusals_of(m.person_ref))
      FROM public.matched_person m
      WHERE m.return_id = of_return AND m.other_return_id = going AND NOT m.is_certain
    );
  END IF;
  together := ARRAY(
    SELECT id
    FROM unnest(public.family_of(of_return)) id
    WHERE (public.active_departure(id)).departure_id IS NULL AND NOT public.has_left_family(id)
    UNION
    SELECT of_return FROM public.person n WHERE n.return_id = of_return AND n.role = 'accompanying' AND n.left_at IS NULL
  );
  -- No single action raises the question of who stays behind, so the case's id represents it.
  RETURN ARRAY(
    SELECT DISTINCT of_return FROM unnest(together) id WHERE public.stays_behind(id, going)
    UNION
    SELECT md5(of_return::text || c.role)::uuid
    FROM public.case_access c
    WHERE c.return_id = of_return
      AND c.role IN ('representative', 'guardian')
      AND c.ended_at IS NULL
      AND NOT EXISTS (SELECT FROM public.case_access t WHERE (t.return_id, t.user_id, t.role) = (going, c.user_id, c.role))
      AND (is_ended OR public.have_one_principal(going, c.return_id))
      AND (SELECT count(DISTINCT p.organisation) FROM public.planned_return p WHERE p.return_id IN (of_return, going)) = 1
  );
END $$;
REVOKE ALL ON FUNCTION questions_for_linked_case FROM PUBLIC;
