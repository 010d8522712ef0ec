-- Lists travellers who refused a return of any kind on a linked case, also under an earlier reference, with the latest time.
-- A refusal alone starts no cooling-off period (T-09).
CREATE FUNCTION linked_consent_refusals(of_return uuid) RETURNS TABLE (person_ref uuid, said_no timestamptz)
LANGUAGE plpgsql SECURITY DEFINER ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM FROM public.earlier_file link WHERE link.return_id = of_return OR link.earlier_id = of_return;
  IF NOT FOUND THEN
    RETURN;
  END IF;
  RETURN QUERY SELECT a.person_ref, max(said.at)
    FROM public.matched_person m
      JOIN public.person a ON a.person_ref = m.person_ref AND a.left_at IS NULL
      JOIN public.person b ON b.return_id = m.other_return_id AND b.person_ref = ANY (public.person_entries(m.other_ref))
      CROSS JOIN LATERAL (
        SELECT k.at FROM public.consent k WHERE k.return_id = b.return_id AND k.person_ref = b.person_ref AND k.code = 'CN-01' AND NOT k.given
        UNION ALL
        SELECT c.checked_at
        FROM public.recheck c
        WHERE c.return_id = b.return_id
          AND c.kind = 'consent'
          AND c.outcome = 'fails'
          AND coalesce(c.person_ref = b.person_ref, b.role = 'principal')
          AND NOT public.is_retracted(b.return_id, c.act_id)
        UNION ALL
        SELECT public.latest_statement_time(e)
        FROM public.evidence e
        WHERE e.return_id = b.return_id
          AND e.kind = 'EV-12'
          AND e.outcome = 'adverse'
          AND coalesce(b.person_ref = ANY (public.persons_concerned(e)), true)
          AND NOT EXISTS (SELECT FROM public.evidence_retraction r WHERE r.return_id = b.return_id AND r.evidence_id = e.evidence_id)
        -- A refusal stated at registration has no evidence record; a later change of this fact has one.
        UNION ALL
        SELECT v.recorded_at
        FROM public.return_revision v
        WHERE v.return_id = b.return_id
          AND v.revision = 1
          AND b.role = 'principal'
          AND v.facts ->> 'consentStatus' IN ('refused', 'withdrawn')
      ) said (at)
    WHERE m.return_id = of_return
    GROUP BY a.person_ref;
END $$;
REVOKE ALL ON FUNCTION linked_consent_refusals FROM PUBLIC;
