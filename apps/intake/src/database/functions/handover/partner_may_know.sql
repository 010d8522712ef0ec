-- Whether the partner may know a person's identity (CN-02). Silence is not consent.
-- An accompanying child is covered by the principal's consent unless a refusal is recorded.
CREATE FUNCTION partner_may_know(of_return uuid, of_person uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.person n
      JOIN public.planned_return p USING (return_id)
      JOIN public.return_revision v USING (return_id, revision)
    WHERE n.return_id = of_return
      AND n.role = 'principal'
      AND n.left_at IS NULL
      AND v.facts ->> 'shareWithPartner' = 'yes'
      AND public.is_consent_valid(of_return, n.person_ref, 'CN-02')
  )
  AND (
    of_person IS NULL
    OR EXISTS (
      SELECT FROM public.person n
        JOIN public.planned_return p USING (return_id)
        JOIN public.return_revision v USING (return_id, revision)
        LEFT JOIN LATERAL (
          SELECT e.value FROM jsonb_array_elements(v.persons) e WHERE e.value ->> 'personRef' = n.person_ref::text LIMIT 1
        ) coded
          ON true
      WHERE n.return_id = of_return
        AND n.person_ref = of_person
        AND n.left_at IS NULL
        AND (
          n.role = 'principal'
          OR coalesce(
            (SELECT s.status = 'given' FROM public.consent_status(of_person, 'CN-02') s),
            coded.value ->> 'ageBand' IN ('0-11', '12-15', '16-17', 'under-18')
            AND NOT EXISTS (
              SELECT FROM public.person gone
                JOIN public.consent said USING (return_id, person_ref)
              WHERE gone.return_id = of_return
                AND gone.left_at IS NOT NULL
                AND gone.added_at < n.added_at
                AND said.code = 'CN-02'
                AND NOT public.is_consent_valid(of_return, gone.person_ref, 'CN-02')
            )
          )
        )
    )
  );
END $$;
REVOKE ALL ON FUNCTION partner_may_know FROM PUBLIC;
GRANT EXECUTE ON FUNCTION partner_may_know TO intake_acts;
