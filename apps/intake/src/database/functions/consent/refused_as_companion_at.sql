-- Returns when a person last refused a voluntary return on a linked case where they were accompanying someone.
CREATE FUNCTION refused_as_companion_at(of_return uuid, of_person uuid) RETURNS timestamptz
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (
    SELECT max(t.recorded_at)
    FROM public.matched_person m
      JOIN public.person a ON a.person_ref = m.person_ref AND a.person_ref = of_person AND a.return_id = of_return AND a.left_at IS NULL
      JOIN public.person b
        ON b.return_id = m.other_return_id AND b.person_ref = ANY (public.person_entries(m.other_ref)) AND b.role = 'accompanying'
      CROSS JOIN LATERAL (
        SELECT k.act_id
        FROM public.consent k
        WHERE k.return_id = b.return_id AND k.person_ref = b.person_ref AND k.code = 'CN-01' AND NOT k.given
        UNION ALL
        SELECT c.act_id
        FROM public.recheck c
        WHERE c.return_id = b.return_id
          AND c.person_ref = b.person_ref
          AND c.kind = 'consent'
          AND c.outcome = 'fails'
          AND NOT public.is_retracted(b.return_id, c.act_id)
      ) said
      JOIN public.act t ON t.act_id = said.act_id
    WHERE EXISTS (SELECT FROM public.return_revision v WHERE v.return_id = b.return_id AND v.own_wish)
  );
END $$;
REVOKE ALL ON FUNCTION refused_as_companion_at FROM PUBLIC;
