-- Compares required services with confirmed ones (G-06). A confirmation must cover the destination and every day of the travel window.
-- An adult who returns voluntarily may decline some services after counselling.
CREATE FUNCTION support_cover(of_return uuid, at timestamptz, OUT required text[], OUT confirmed text[], OUT uncovered text[],
  OUT complete boolean)
RETURNS record
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  v public.return_revision;
  r public.risk_review := public.current_review(of_return);
  declined text[] := '{}';
BEGIN
  SELECT x.*
  INTO v
  FROM public.return_revision x
    JOIN public.planned_return p USING (return_id, revision)
  WHERE x.return_id = of_return;
  SELECT x.services INTO required FROM public.support_request x WHERE x.return_id = of_return AND x.revision = v.revision;
  confirmed := ARRAY(
    SELECT DISTINCT s.code
    FROM public.support_confirmation c
      CROSS JOIN LATERAL unnest(c.services) AS s (code)
    WHERE c.return_id = of_return
      AND c.status = 'standing'
      AND s.code IS NOT NULL
      AND c.valid_until > at
      AND c.covers_from <= v.window_earliest
      AND c.covers_to >= v.window_latest
      AND c.country = v.destination_country
      AND (v.destination_region IS NULL OR c.region IS NULL OR c.region = v.destination_region)
    ORDER BY s.code
  );
  IF r.review_id IS NOT NULL AND v.own_wish AND (NOT r.child OR r.safeguards -> 'na' ? 'SG-31') AND r.safeguards -> 'met' ? 'SG-23' THEN
    declined := ARRAY(
      SELECT c.service
      FROM (
        SELECT DISTINCT ON (x.service)
          x.service,
          CASE
            WHEN public.choice_holds(x.return_id, x.revision)
            AND public.may_decline_service(x.return_id, x.service)
            AND public.was_freely_chosen(x.return_id, x.revision, x.chosen_at) THEN x.choice
          END AS choice
        FROM public.service_choice x
        WHERE x.return_id = of_return AND (x.choice <> 'declined-after-counselling' OR NOT public.is_retracted(of_return, x.act_id))
        ORDER BY x.service, x.chosen_at DESC, x.service_choice_id DESC
      ) c
      WHERE c.choice = 'declined-after-counselling'
        AND NOT c.service = ANY ('{SV-01,SV-12,SV-13,SV-14,SV-18,SV-23,SV-24}')
        AND NOT c.service = ANY (public.services_named(r.safeguards))
    );
  END IF;
  uncovered := ARRAY(SELECT x.code FROM unnest(required) x (code) WHERE NOT x.code = ANY (confirmed || declined) ORDER BY 1);
  -- Support must cover every day of the window. An unknown or past window is never covered.
  -- Its dates are local, so it is past only when its last day has ended in the westernmost time zone.
  complete := required IS NOT NULL
  AND v.window_latest IS NOT NULL
  AND v.window_latest >= (at AT TIME ZONE 'UTC' - interval '12 hours')::date
  AND cardinality(uncovered) = 0;
END $$;
REVOKE ALL ON FUNCTION support_cover FROM PUBLIC;
