-- Returns when a fact changed to "no" withdrew the person's last consent to sharing (CN-02, CN-03). Null means that none did.
CREATE FUNCTION sharing_withdrawn_by_fact_at(of_person uuid, of_code text) RETURNS timestamptz
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  fact CONSTANT text := CASE of_code
    WHEN 'CN-02' THEN 'shareWithPartner'
    WHEN 'CN-03' THEN 'shareWithOriginAuthorities'
  END;
BEGIN
  IF fact IS NULL THEN
    RETURN NULL;
  END IF;
  RETURN (
    WITH yes AS (
      SELECT n.return_id, k.at, t.recorded_at
      FROM public.person n
        JOIN public.person entry USING (return_id, role)
        JOIN public.consent k ON k.return_id = n.return_id AND k.person_ref = entry.person_ref
        JOIN public.act t ON t.act_id = k.act_id
      WHERE n.person_ref = of_person
        AND n.role = 'principal'
        AND k.code = of_code
        AND k.given
        AND t.recorded_at <= coalesce(entry.left_at, 'infinity')
    )
    SELECT max(greatest(a.happened_at, yes.at))
    FROM yes
      JOIN public.return_revision v USING (return_id)
      JOIN public.return_revision u ON u.return_id = v.return_id AND u.revision = v.revision - 1
      JOIN public.act a ON a.act_id = v.act_id
    WHERE v.facts ->> fact = 'no'
      AND u.facts ->> fact IS DISTINCT FROM 'no'
      AND a.recorded_at >= yes.recorded_at
      AND greatest(a.happened_at, yes.at) >= (SELECT max(at) FROM yes)
  );
END $$;
REVOKE ALL ON FUNCTION sharing_withdrawn_by_fact_at FROM PUBLIC;
GRANT EXECUTE ON FUNCTION sharing_withdrawn_by_fact_at TO intake_acts;
