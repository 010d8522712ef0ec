-- Lists the revisions of a return that state the principal's refusal of a consent as a fact, unless a consent entry already recorded it.
-- Such a refusal outranks every consent recorded before it, even if it is backdated.
CREATE FUNCTION refusals_by_fact(of_return uuid, of_code text) RETURNS TABLE (said_at timestamptz, said_in uuid, recorded_at timestamptz)
LANGUAGE plpgsql STABLE ROWS 1 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  fact CONSTANT text := CASE of_code
    WHEN 'CN-01' THEN 'consentStatus'
    WHEN 'CN-02' THEN 'shareWithPartner'
    WHEN 'CN-03' THEN 'shareWithOriginAuthorities'
    WHEN 'CN-05' THEN 'monitoringChoice'
    WHEN 'CN-13' THEN 'shareHealthWithPartner'
  END;
  refusing CONSTANT text[] := '{no,declined,refused,withdrawn}';
  said record;
BEGIN
  IF fact IS NULL THEN
    RETURN;
  END IF;
  FOR said IN SELECT v.revision, v.recorded_at AS revised_at, a.act_id, a.happened_at, a.recorded_at
  FROM
    (
      SELECT r.revision, r.act_id, r.recorded_at, r.facts ->> fact AS value, lag(r.facts ->> fact, 1, '') OVER (ORDER BY r.revision) AS was
      FROM public.return_revision r
      WHERE r.return_id = of_return AND (fact = ANY (r.changed)) IS NOT FALSE
    ) v
    JOIN public.act a USING (act_id)
  WHERE v.value = ANY (refusing) AND coalesce(v.was, '') <> ALL (refusing) LOOP
    -- Releases up to 0.3.0 let a changed fact answer these two refusals, and such answers still count.
    CONTINUE WHEN of_code IN ('CN-01', 'CN-05')
    AND EXISTS (
      SELECT FROM public.return_revision later
      WHERE later.return_id = of_return AND later.revision > said.revision AND later.facts ->> fact IN ('given', 'accepted')
    );
    -- After registration, a refusal of the return comes with an adverse record (EV-12), which says whose it is and may be retracted.
    CONTINUE WHEN of_code = 'CN-01'
    AND said.revision > 1
    AND NOT EXISTS (
      SELECT FROM public.evidence e
      WHERE e.return_id = of_return
        AND e.revision = said.revision
        AND e.kind = 'EV-12'
        AND e.outcome = 'adverse'
        AND (
          coalesce(e.persons, '{}') = '{}'
          OR EXISTS (SELECT FROM public.person n WHERE n.person_ref = ANY (e.persons) AND n.role = 'principal')
        )
        AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = e.evidence_id)
    );
    RETURN QUERY SELECT greatest(said.happened_at, max(k.at) FILTER (WHERE k.given)), said.act_id, said.revised_at
      FROM public.consent k
        JOIN public.person n ON n.person_ref = k.person_ref AND n.role = 'principal'
        JOIN public.act t ON t.act_id = k.act_id
      WHERE k.return_id = of_return AND k.code = of_code AND t.recorded_at <= said.recorded_at
      HAVING (
        bool_or(NOT k.given AND k.at = said.happened_at)
        OR max(k.at) FILTER (WHERE NOT k.given) >= coalesce(max(k.at) FILTER (WHERE k.given), '-infinity')
      ) IS NOT TRUE;
  END LOOP;
END $$;
REVOKE ALL ON FUNCTION refusals_by_fact FROM PUBLIC;
