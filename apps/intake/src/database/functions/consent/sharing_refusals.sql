-- Lists a person's refusals of a consent on their own case, whether recorded as a consent or as a fact.
CREATE FUNCTION sharing_refusals(of_person uuid, of_code text) RETURNS TABLE (at timestamptz, act_id uuid)
LANGUAGE plpgsql STABLE ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT k.at, k.act_id FROM public.consent k WHERE k.person_ref = of_person AND k.code = of_code AND NOT k.given
    UNION ALL
    SELECT a.happened_at, a.act_id
    FROM public.person n
      JOIN public.return_revision v USING (return_id)
      JOIN public.act a ON a.act_id = v.act_id
    WHERE n.person_ref = of_person
      AND n.role = 'principal'
      AND v.facts ->> CASE of_code
        WHEN 'CN-02' THEN 'shareWithPartner'
        WHEN 'CN-03' THEN 'shareWithOriginAuthorities'
      END = 'no'
      AND v.recorded_at >= n.added_at
      AND v.recorded_at < coalesce(n.left_at, 'infinity')
      AND NOT EXISTS (
        SELECT FROM public.return_revision u
        WHERE u.return_id = v.return_id
          AND u.revision = v.revision - 1
          AND u.recorded_at >= n.added_at
          AND u.facts ->> CASE of_code
            WHEN 'CN-02' THEN 'shareWithPartner'
            WHEN 'CN-03' THEN 'shareWithOriginAuthorities'
          END = 'no'
      );
END $$;
REVOKE ALL ON FUNCTION sharing_refusals FROM PUBLIC;
