-- Whether the caller is the lead partner and may read the handover: the return is approved, under way or still followed up, and the
-- principal consents (CN-02).
CREATE FUNCTION is_handed_over(of_return uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN current_setting('app.roles', true) LIKE '%partner-%'
  AND EXISTS (
    SELECT FROM public.support_confirmation c
      JOIN public.planned_return p USING (return_id)
    WHERE c.return_id = of_return
      AND c.status = 'standing'
      AND c.lead
      AND c.organisation = current_setting('app.organisation', true)
      AND (
        p.state IN ('approved', 'departed', 'departed-outside', 'arrived', 'in-follow-up')
        OR public.is_supported_after_closing(of_return, '{untraceable,transferred}')
        OR public.has_survivors_abroad(of_return)
      )
  )
  AND public.partner_may_know(of_return, NULL);
END $$;
REVOKE ALL ON FUNCTION is_handed_over FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_handed_over TO intake_acts;
