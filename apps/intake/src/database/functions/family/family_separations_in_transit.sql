-- Lists departed returns where a child and their parent were separated on the way (AL-36). A hash distinguishes children without naming
-- their cases, which may belong to another authority.
CREATE FUNCTION family_separations_in_transit(returns uuid[]) RETURNS TABLE (return_id uuid, reason text, child text,
  unrecorded_since timestamptz)
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
#variable_conflict use_column
BEGIN
  RETURN QUERY SELECT
      p.return_id, x.reason,
      CASE x.reason
        WHEN 'child-stays' THEN left(md5(concat(p.return_id, o.return_id)), 12)
      END,
      CASE
        -- During a review, the approval may still be carried over.
        WHEN o.state IN ('approved', 'under-review') THEN (
          SELECT greatest(j.departs_at, own.recorded_at)
          FROM (SELECT * FROM public.journey n WHERE n.journey_id = own.journey_id ORDER BY n.version DESC LIMIT 1) j
            JOIN public.journey_return r USING (journey_id, version)
          WHERE r.return_id = o.return_id AND NOT j.cancelled AND j.arrives_at = own.scheduled_arrival_at
        )
        WHEN o.state = 'suspended' THEN (
          SELECT min(a.recorded_at)
          FROM public.departure_event e
            JOIN public.act a USING (return_id, act_id)
          WHERE e.return_id = o.return_id AND e.kind <> 'diverted' AND a.recorded_at > own.recorded_at
        )
      END
    FROM public.planned_return p
      JOIN public.planned_return o ON o.party_id = p.party_id AND o.return_id <> p.return_id
      CROSS JOIN LATERAL public.active_departure(p.return_id) own
      CROSS JOIN LATERAL (
        SELECT CASE
          WHEN public.named_parent(p.return_id) = o.case_ref
          AND public.has_parent_elsewhere(p.return_id) THEN 'without-parent'
          WHEN public.named_parent(o.return_id) = p.case_ref
          AND public.has_parent_elsewhere(o.return_id) THEN 'child-stays'
        END AS reason
      ) x
    WHERE p.return_id = ANY (returns)
      AND CASE x.reason
        WHEN 'without-parent' THEN NOT EXISTS (
          SELECT FROM public.active_departure(o.return_id) hers
          WHERE hers.journey_id = own.journey_id
            AND hers.scheduled_arrival_at = own.scheduled_arrival_at
            OR NOT hers.outside
            AND 'AL-36:without-parent' <> ALL (p.attention)
            AND EXISTS (SELECT FROM public.erasure e WHERE e.return_id = o.return_id AND e.part = 'file' AND e.key_destroyed_at IS NOT NULL)
        )
        OR EXISTS (
          SELECT FROM public.closing c
          WHERE c.return_id = o.return_id AND c.reason = 'death' AND NOT public.is_retracted(o.return_id, c.act_id)
        )
        WHEN 'child-stays' THEN public.has_child_here(o.return_id)
        AND NOT (o.state = 'closed' AND o.state_since <= own.recorded_at)
        AND EXISTS (
          SELECT FROM public.journey_return r
          WHERE r.return_id = o.return_id
            AND r.journey_id = own.journey_id
            AND r.version = (
              SELECT max(j.version)
              FROM public.journey j
              WHERE j.journey_id = own.journey_id AND j.recorded_at <= own.recorded_at
            )
        )
      END;
  RETURN QUERY SELECT p.return_id, 'child-stays', left(md5(concat(p.return_id, o.return_id)), 12), NULL::timestamptz
    FROM public.planned_return p
      JOIN public.planned_return o ON o.party_id = p.party_id
    WHERE p.return_id = ANY (returns)
      AND p.attention && ARRAY['AL-36:child-stays', 'AL-36:child-stays:' || left(md5(concat(p.return_id, o.return_id)), 12)]
      AND EXISTS (SELECT FROM public.erasure e WHERE e.return_id = o.return_id AND e.part = 'file' AND e.key_destroyed_at IS NOT NULL)
      AND public.named_parent(o.return_id) = p.case_ref
      AND public.has_child_here(o.return_id);
  RETURN QUERY SELECT p.return_id, 'without-parent', NULL::text, NULL::timestamptz
    FROM public.planned_return p
      CROSS JOIN LATERAL public.named_parent(p.return_id) named (case_ref)
      JOIN public.planned_return o ON o.case_ref = named.case_ref
    WHERE p.return_id = ANY (returns) AND o.party_id IS DISTINCT FROM p.party_id AND public.has_parent_elsewhere(p.return_id);
  -- The new destination is encrypted. A diversion of only one of them, or different arrival times, shows that they are apart.
  RETURN QUERY SELECT
      p.return_id, 'without-parent', NULL::text,
      -- An active alert does not pause for another diversion, because it would not restart for a child who has arrived.
      CASE
        WHEN 'AL-36:without-parent' <> ALL (p.attention) THEN max(last.recorded_at)
      END
    FROM public.planned_return p
      JOIN public.planned_return o ON o.party_id = p.party_id AND o.case_ref = public.named_parent(p.return_id)
      CROSS JOIN LATERAL (
        VALUES (p.return_id),
          (o.return_id)
      ) two (return_id)
      CROSS JOIN LATERAL public.active_departure(two.return_id) d
      LEFT JOIN LATERAL (
        SELECT e.scheduled_arrival_at, a.recorded_at
        FROM public.departure_event e
          JOIN public.act a USING (return_id, act_id)
        WHERE e.return_id = two.return_id
          AND e.departure_id = d.departure_id
          AND e.kind = 'diverted'
          AND NOT public.is_retracted(e.return_id, e.act_id)
        ORDER BY e.at DESC, a.recorded_at DESC
        LIMIT 1
      ) last
        ON true
    WHERE p.return_id = ANY (returns) AND public.has_parent_elsewhere(p.return_id)
    GROUP BY p.return_id
    HAVING count(d.departure_id) = 2 AND (count(last.recorded_at) = 1 OR count(DISTINCT last.scheduled_arrival_at) > 1);
END $$;
REVOKE ALL ON FUNCTION family_separations_in_transit FROM PUBLIC;
GRANT EXECUTE ON FUNCTION family_separations_in_transit TO intake_acts, intake_projections, intake_worker;
