-- Whether a safeguard waiver was signed at or after this revision.
CREATE FUNCTION has_waiver(of_return uuid, of_revision integer) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.lift l
      JOIN public.core_safeguard k ON k.code = l.safeguard AND k.lift = 'L1'
    WHERE l.return_id = of_return AND l.revision >= of_revision AND NOT public.is_retracted(of_return, l.act_id)
  );
END $$;
REVOKE ALL ON FUNCTION has_waiver FROM PUBLIC;
