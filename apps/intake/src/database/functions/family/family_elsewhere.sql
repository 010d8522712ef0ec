-- Tells the case's own officers how relatives handled by another authority affect it, without saying who or where they are.
CREATE FUNCTION family_elsewhere(of_return uuid, OUT is_waited_for boolean, OUT child_stays boolean, OUT concerns_child boolean)
RETURNS record
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  SELECT
    bool_or(
      NOT public.has_left_family(o.return_id)
      AND (public.active_departure(o.return_id)).departure_id IS NULL
      AND NOT public.is_separated_from(of_return, o.return_id)
    ) IS TRUE,
    bool_or(public.has_child_here(o.return_id)) IS TRUE,
    bool_or((public.review_of_age(o.return_id)).child IS NOT FALSE) IS TRUE
  INTO is_waited_for, child_stays, concerns_child
  FROM public.planned_return p
    JOIN public.party f ON f.party_id = p.party_id AND f.kind = 'family'
    JOIN public.planned_return o ON o.party_id = p.party_id AND o.organisation <> p.organisation
  WHERE p.return_id = of_return
    AND p.organisation = current_setting('app.organisation', true)
    AND (public.app_has_role('officer') OR public.app_has_role('senior-officer'));
END $$;
REVOKE ALL ON FUNCTION family_elsewhere FROM PUBLIC;
GRANT EXECUTE ON FUNCTION family_elsewhere TO intake_acts;
