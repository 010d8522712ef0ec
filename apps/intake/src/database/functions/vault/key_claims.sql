-- For each key that a record owns or once owned, whether a record still needs it. Keys that never had an owner are left out.
-- A table whose rows own keys is listed here and has a release_key() trigger.
-- With row_security off, a policy that would hide an owner raises an error instead.
CREATE FUNCTION key_claims(ids uuid[]) RETURNS TABLE (id uuid, is_needed boolean)
LANGUAGE sql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET row_security = off SET plan_cache_mode = force_generic_plan AS $$
  SELECT claim.id, bool_or(claim.is_needed)
  FROM (
    SELECT return_id, true FROM public.case_key WHERE return_id = ANY (ids)
    UNION ALL SELECT person_ref, erased_at IS NULL FROM public.person WHERE person_ref = ANY (ids)
    UNION ALL SELECT key_id, true FROM public.draft WHERE key_id = ANY (ids)
    UNION ALL SELECT referral_id, true FROM public.referral WHERE referral_id = ANY (ids)
    UNION ALL SELECT draft_id, true FROM public.referral_draft WHERE draft_id = ANY (ids)
    UNION ALL SELECT complaint_id, true FROM public.complaint WHERE complaint_id = ANY (ids)
    UNION ALL SELECT job_id, status NOT IN ('done', 'failed', 'cancelled') FROM public.job WHERE job_id = ANY (ids)
    UNION ALL SELECT key_id, false FROM public.released_key WHERE key_id = ANY (ids)
  ) AS claim (id, is_needed)
  GROUP BY claim.id
$$;
REVOKE ALL ON FUNCTION key_claims FROM PUBLIC;
GRANT EXECUTE ON FUNCTION key_claims TO intake_worker;
