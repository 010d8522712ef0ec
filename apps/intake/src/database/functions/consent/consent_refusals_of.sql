-- Lists the actions by which a person refused or withdrew consent to the return, or to sharing their data, on their own case.
CREATE FUNCTION consent_refusals_of(who uuid) RETURNS uuid[]
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  entries CONSTANT uuid[] := public.person_entries(who);
  n public.person;
BEGIN
  SELECT x.* INTO n FROM public.person x WHERE x.person_ref = who;
  RETURN ARRAY(
    SELECT k.act_id
    FROM public.consent k
    WHERE k.return_id = n.return_id AND k.person_ref = ANY (entries) AND k.code IN ('CN-01', 'CN-02', 'CN-03', 'CN-04') AND NOT k.given
    UNION
    SELECT c.act_id
    FROM public.recheck c
    WHERE c.return_id = n.return_id
      AND c.kind = 'consent'
      AND c.outcome = 'fails'
      AND coalesce(c.person_ref = ANY (entries), n.role = 'principal')
      AND NOT public.is_retracted(n.return_id, c.act_id)
    UNION
    SELECT e.act_id
    FROM public.evidence e
    WHERE e.return_id = n.return_id
      AND e.kind = 'EV-12'
      AND e.outcome = 'adverse'
      AND coalesce(who = ANY (public.persons_concerned(e)), true)
      AND NOT EXISTS (SELECT FROM public.evidence_retraction r WHERE r.return_id = n.return_id AND r.evidence_id = e.evidence_id)
    UNION
    SELECT w.act_id
    FROM public.withdrawal w
    WHERE w.return_id = n.return_id AND n.role = 'principal' AND w.by = 'person' AND NOT public.is_retracted(n.return_id, w.act_id)
    UNION
    SELECT v.act_id
    FROM public.return_revision v
      LEFT JOIN public.return_revision b ON b.return_id = v.return_id AND b.revision = v.revision - 1
      JOIN (
        VALUES ('consentStatus', 'refused'), ('consentStatus', 'withdrawn'), ('shareWithPartner', 'no'), ('shareWithOriginAuthorities', 'no')
      ) refusal (fact, value)
        ON v.facts ->> refusal.fact = refusal.value AND b.facts ->> refusal.fact IS DISTINCT FROM refusal.value
    WHERE v.return_id = n.return_id AND n.role = 'principal'
  );
END $$;
REVOKE ALL ON FUNCTION consent_refusals_of FROM PUBLIC;
