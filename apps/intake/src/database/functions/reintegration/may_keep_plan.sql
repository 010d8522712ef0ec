-- Whether a partner may have a plan on a case: it supports the case, or began a plan while it did. A bar or suspension ends both.
CREATE FUNCTION may_keep_plan(of_return uuid, partner text) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.support_confirmation c
    WHERE c.return_id = of_return
      AND c.organisation = partner
      AND NOT EXISTS (SELECT FROM public.partner_heard_out h WHERE h.return_id = of_return AND h.partner_id = c.partner_id)
      AND (c.status = 'standing' OR EXISTS (SELECT FROM public.reintegration_plan n WHERE n.return_id = of_return AND n.organisation = partner))
  );
END $$;
REVOKE ALL ON FUNCTION may_keep_plan FROM PUBLIC;
