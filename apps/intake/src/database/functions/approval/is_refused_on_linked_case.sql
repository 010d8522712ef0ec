-- Whether this return was held for a linked case, and the principal's return was refused on one.
CREATE FUNCTION is_refused_on_linked_case(of_return uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM public.stop s WHERE s.return_id = of_return AND s.cause = 'same-person') THEN
    RETURN false;
  END IF;
  RETURN EXISTS (
    SELECT FROM public.principal_cases(of_return) f
      JOIN public.decision d ON d.return_id = f.file_id
    WHERE d.outcome = 'refuse' AND NOT public.is_retracted(d.return_id, d.act_id)
  );
END $$;
REVOKE ALL ON FUNCTION is_refused_on_linked_case FROM PUBLIC;
