-- Whether a consent to sharing must come from a child's current guardian and does not.
-- After departure, consent to inform the partner (CN-02) counts without one, because the guardian may be out of reach.
CREATE FUNCTION awaits_guardian(of_person uuid, of_code text) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  left_at timestamptz;
BEGIN
  IF of_code NOT IN ('CN-02', 'CN-03', 'CN-04', 'CN-06') THEN
    RETURN false;
  END IF;
  IF (
    SELECT CASE
      WHEN y.whose = 'guardian'
      AND public.is_guardian_removed_since(of_person, y.at) THEN of_code <> 'CN-02'
      OR (public.active_departure(y.return_id)).departed_at IS NULL
    END
    FROM (
      SELECT k.return_id, k.at, t.whose
      FROM public.consent k
        JOIN public.act t USING (act_id)
      WHERE k.person_ref = of_person AND k.code = of_code AND k.given
      ORDER BY k.at DESC, t.whose <> 'guardian'
      LIMIT 1
    ) y
  ) THEN
    RETURN true;
  END IF;
  SELECT (public.active_departure(n.return_id)).departed_at
  INTO left_at
  FROM public.person n
    JOIN public.planned_return p USING (return_id)
    JOIN public.return_revision v USING (return_id, revision)
  WHERE n.person_ref = of_person
    AND n.role = 'principal'
    AND (v.facts ->> 'isChild' = 'yes' OR of_code = 'CN-03' AND NOT v.facts ? 'ageBand');
  IF NOT FOUND OR of_code = 'CN-02' AND left_at IS NOT NULL THEN
    RETURN false;
  END IF;
  RETURN (
    SELECT t.whose <> 'guardian' AND (of_code = 'CN-03' OR k.at < coalesce(left_at, 'infinity'))
    FROM public.consent k
      JOIN public.act t USING (act_id)
    WHERE k.person_ref = of_person AND k.code = of_code AND k.given
    ORDER BY k.at DESC, 1
    LIMIT 1
  ) IS TRUE;
END $$;
REVOKE ALL ON FUNCTION awaits_guardian FROM PUBLIC;
GRANT EXECUTE ON FUNCTION awaits_guardian TO intake_acts;
