-- Whether an earlier revision or a linked case was refused, or a refusal was retracted. Approval then needs a second signature.
CREATE FUNCTION is_refused_before(of_return uuid, of_revision integer) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.decision d
    WHERE d.return_id = of_return AND d.outcome = 'refuse' AND (d.revision < of_revision OR public.is_retracted(of_return, d.act_id))
  )
  OR public.is_refused_on_linked_case(of_return);
END $$;
REVOKE ALL ON FUNCTION is_refused_before FROM PUBLIC;
