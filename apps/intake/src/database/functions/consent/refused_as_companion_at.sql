-- Returns when a person last refused a voluntary return on a linked case where they were accompanying someone.
CREATE FUNCTION refused_as_companion_at(of_return uuid, of_person uuid) RETURNS timestamptz
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (
    SELECT max(t.recorded_at)
    FROM
      (
        SELECT e.earlier_id FROM public.earlier_file e WHERE e.return_id = of_return
        UNION
        SELECT e.return_id FROM public.earlier_file e WHERE e.earlier_id = of_return
      ) f (file_id)
      JOIN public.person b ON b.return_id = f.file_id AND b.role = 'accompanying'
      JOIN public.person_token y ON y.return_id = f.file_id AND y.person_ref = b.person_ref AND y.identifying
      JOIN public.person_token x ON x.return_id = of_return AND x.token = y.token AND x.identifying
      JOIN public.person a ON a.person_ref = x.person_ref AND a.person_ref = of_person AND a.left_at IS NULL
      CROSS JOIN LATERAL (
        SELECT k.act_id
        FROM public.consent k
        WHERE k.return_id = f.file_id AND k.person_ref = b.person_ref AND k.code = 'CN-01' AND NOT k.given
        UNION ALL
        SELECT c.act_id
        FROM public.recheck c
        WHERE c.return_id = f.file_id
          AND c.person_ref = b.person_ref
          AND c.kind = 'consent'
          AND c.outcome = 'fails'
          AND NOT public.is_retracted(f.file_id, c.act_id)
      ) said
      JOIN public.act t ON t.act_id = said.act_id
    WHERE EXISTS (SELECT FROM public.return_revision v WHERE v.return_id = f.file_id AND v.own_wish)
  );
END $$;
REVOKE ALL ON FUNCTION refused_as_companion_at FROM PUBLIC;
