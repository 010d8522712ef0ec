-- Lists accounts that removed a block on a linked case: an objection, hold, refusal, failed check, adverse evidence or grave fact.
-- Unless `signs_anew` is set, someone who had already approved this return is left out.
CREATE FUNCTION linked_case_unblockers(of_return uuid, signs_anew boolean DEFAULT false) RETURNS text[]
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  -- Fast path: the worklist asks this for every row, and few cases are linked.
  IF NOT EXISTS (SELECT FROM public.matched_person m WHERE m.return_id = of_return AND m.is_certain) THEN
    RETURN '{}';
  END IF;
  RETURN ARRAY(
    SELECT DISTINCT x.account
    FROM
      (
        SELECT y.*
        FROM public.principal_cases(of_return) f
          CROSS JOIN LATERAL (
            SELECT o.resolved_by, o.act_id FROM public.objection_resolution o WHERE o.return_id = f.file_id AND o.outcome <> 'upheld'
            UNION
            SELECT a.recorded_by, a.act_id
            FROM public.recheck c
              JOIN public.act a ON a.return_id = c.return_id AND a.retracts = c.act_id
            WHERE c.return_id = f.file_id AND c.outcome = 'fails' AND c.kind <> 'papers-and-plan'
            UNION
            SELECT a.recorded_by, a.act_id
            FROM public.evidence_retraction t
              JOIN public.evidence e USING (return_id, evidence_id)
              JOIN public.act a ON a.act_id = t.act_id
            WHERE t.return_id = f.file_id AND e.outcome = 'adverse'
            UNION
            SELECT g.account, g.act_id FROM public.grave_fact_droppers(f.file_id) g
            UNION
            SELECT e.ended_by, e.act_id
            FROM public.stop_end e
              JOIN public.stop s USING (stop_id)
            WHERE e.return_id = f.file_id AND s.cause <> 'same-person'
            UNION
            SELECT a.recorded_by, a.act_id
            FROM public.decision d
              JOIN public.act a
                ON a.return_id = d.return_id
                AND a.recorded_by <> d.decided_by
                AND (
                  a.retracts = d.act_id
                  OR a.act_id = (
                    SELECT v.act_id
                    FROM public.return_revision v
                    WHERE v.return_id = d.return_id AND v.revision = public.refused_through(d.return_id, d.revision) + 1
                  )
                )
            WHERE d.return_id = f.file_id AND d.outcome = 'refuse'
          ) y
        UNION
        SELECT a.recorded_by, a.act_id
        FROM public.person n
          JOIN public.matched_person m ON m.person_ref = n.person_ref AND m.is_certain
          JOIN public.evidence_retraction t ON t.return_id = m.other_return_id
          JOIN public.evidence e ON e.return_id = t.return_id AND e.evidence_id = t.evidence_id AND e.outcome = 'adverse'
          JOIN public.act a ON a.act_id = t.act_id
        WHERE n.return_id = of_return AND n.left_at IS NULL AND coalesce(m.other_ref = ANY (public.persons_concerned(e)), true)
      ) x (account, act_id)
      CROSS JOIN LATERAL (SELECT t.recorded_at FROM public.act t WHERE t.act_id = x.act_id LIMIT 1) freed
    WHERE signs_anew
      OR NOT EXISTS (
        SELECT FROM public.decision d
          JOIN public.act signed USING (act_id)
        WHERE d.return_id = of_return
          AND d.outcome = 'approve'
          AND d.decided_by = x.account
          AND signed.recorded_at < freed.recorded_at
          AND d.attempt = (
            SELECT a.attempt
            FROM public.approval a
            WHERE a.return_id = of_return AND a.decision_revision = d.revision
            ORDER BY a.seq DESC
            LIMIT 1
          )
      )
  );
END $$;
REVOKE ALL ON FUNCTION linked_case_unblockers FROM PUBLIC;
