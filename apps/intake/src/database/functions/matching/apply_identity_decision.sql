-- Applies a new or retracted answer to its match, to the link between the two cases and to their holds.
CREATE FUNCTION apply_identity_decision() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  action uuid := NEW.act_id;
  m public.identity_match;
  answer text;
  ids uuid[];
  is_certain boolean;
  related uuid[];
  copied uuid[];
BEGIN
  IF TG_TABLE_NAME = 'act' THEN
    action := NEW.retracts;
  END IF;
  SELECT x.* INTO m FROM public.identity_match x JOIN public.identity_decision d USING (match_id) WHERE d.act_id = action FOR UPDATE OF x;
  IF NOT FOUND THEN
    RETURN NULL;
  END IF;
  -- 'same' sorts last, and prevails.
  answer := (SELECT max(d.answer) FROM public.active_identity_answers(m) d WHERE d.is_final);
  IF answer IS NOT DISTINCT FROM m.decided THEN
    RETURN NULL;
  END IF;
  ids := ARRAY[m.return_id, m.other_return_id];
  PERFORM FROM public.planned_return p WHERE p.return_id = ANY (ids) ORDER BY p.return_id FOR UPDATE;
  IF answer = 'different' THEN
    related := ARRAY(SELECT p.return_id FROM unnest(ids) id, public.related_cases(id) r (case_ref) JOIN public.planned_return p USING (case_ref));
    copied := public.danger_holds_from_related(related);
  END IF;
  UPDATE public.identity_match x SET decided = answer WHERE x.match_id = m.match_id;
  is_certain := (SELECT bool_or(x.is_certain) FROM public.matched_person x WHERE x.return_id = ids[1] AND x.other_return_id = ids[2]);
  IF is_certain IS NULL THEN
    DELETE FROM public.earlier_file f WHERE f.return_id = ANY (ids) AND f.earlier_id = ANY (ids);
  ELSE
    UPDATE public.earlier_file f SET by_name = NOT is_certain WHERE f.return_id = ANY (ids) AND f.earlier_id = ANY (ids);
  END IF;
  IF answer = 'different' THEN
    -- Danger holds first: they count as open questions for other linked cases.
    PERFORM public.end_unfounded_holds(ARRAY(SELECT unnest(copied) EXCEPT SELECT unnest(public.danger_holds_from_related(related))));
    PERFORM public.end_unfounded_holds(
      ARRAY(
        SELECT s.stop_id
        FROM public.stop s
        WHERE s.return_id = ANY (ids) AND s.cause = 'same-person' AND NOT EXISTS (SELECT FROM public.unreviewed_links_of(s.return_id))
      )
    );
  END IF;
  PERFORM public.link_and_hold_cases(ids);
  IF m.decided = 'different' THEN
    PERFORM public.hold_for_related(id) FROM unnest(ids) id;
  END IF;
  PERFORM public.suspend_linked_approvals(ids);
  UPDATE public.planned_return p SET guard_version = p.guard_version + 1, next_change_at = public.guard_now() WHERE p.return_id = ANY (ids);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION apply_identity_decision FROM PUBLIC;
