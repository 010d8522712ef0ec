-- Lists refusals of entry on the case `of_file` that no later document check (EV-28) on `of_return` answers for everyone concerned. A case
-- can be corrected during the journey, so every country and person that it named until the journey ended counts.
CREATE FUNCTION unanswered_entry_refusals(of_return uuid, of_file uuid) RETURNS TABLE (act_id uuid, country text)
LANGUAGE plpgsql SECURITY DEFINER ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT DISTINCT r.act_id, led.destination_country
    FROM public.departure_event r
      JOIN public.act a ON a.act_id = r.act_id
      JOIN public.departure d ON d.departure_id = r.departure_id
      CROSS JOIN LATERAL (
        SELECT min(t.recorded_at) AS at
        FROM public.departure_event x
          JOIN public.act t ON t.act_id = x.act_id
        WHERE x.return_id = of_file
          AND x.departure_id = r.departure_id
          AND x.kind <> 'diverted'
          AND NOT public.is_retracted(of_file, x.act_id)
      ) ended
      JOIN public.planned_return p ON p.return_id = of_return
      JOIN public.planned_return o ON o.return_id = of_file
      LEFT JOIN public.return_revision v ON v.return_id = of_return AND v.revision = p.revision
      LEFT JOIN public.return_revision led
        ON led.return_id = of_file AND (led.revision = d.revision OR led.revision > d.revision AND led.recorded_at < ended.at)
      LEFT JOIN public.person n ON n.return_id = of_return AND n.left_at IS NULL
    WHERE r.return_id = of_file
      AND r.kind = 'entry-refused'
      AND NOT public.is_retracted(of_file, r.act_id)
      -- Requiring the check reveals the refusal, so only an authority that has the case or recorded the refusal is asked.
      AND p.organisation IN (o.organisation, a.organisation)
      AND (
        of_file = of_return
        OR EXISTS (
          SELECT FROM public.matched_person m
            JOIN public.person b
              ON b.person_ref = m.other_ref
              AND coalesce(b.left_at > d.departed_at, true)
              -- A later principal may be the same person under their real name.
              AND (b.added_at <= ended.at OR b.role = 'principal')
          WHERE m.person_ref = n.person_ref AND m.other_return_id = of_file AND m.is_certain
        )
      )
      AND NOT EXISTS (
        SELECT FROM public.evidence e
          JOIN public.return_revision filed ON filed.return_id = e.return_id AND filed.revision = e.revision
        WHERE e.return_id = of_return
          AND e.kind = 'EV-28'
          AND e.outcome = 'favourable'
          AND e.basis <> 'stated'
          AND filed.recorded_at > greatest(a.recorded_at, r.at)
          -- Evidence in the registration may have waited in a draft or import since before the refusal.
          AND (e.revision > 1 OR e.valid_from > (r.at AT TIME ZONE 'UTC')::date)
          AND e.valid_from BETWEEN (r.at AT TIME ZONE 'UTC')::date AND (public.guard_now() AT TIME ZONE 'UTC')::date
          AND coalesce(e.valid_until >= v.window_latest, true)
          AND coalesce(n.person_ref = ANY (public.persons_concerned(e)), true)
          -- A check for another country must not count: the disproved one would apply again if the destination changed back.
          AND (led.destination_country IS NULL OR (public.destination_at(of_return, e.revision)).country = led.destination_country)
          AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = e.evidence_id)
      );
END $$;
REVOKE ALL ON FUNCTION unanswered_entry_refusals FROM PUBLIC;
