-- Deletes the text and the receipts' keys of a case's plans, and detaches the plans from the case. Amounts and codes stay. Detaching is
-- needed because a plan names its partner and destination, which unlink_case() removes from the case.
CREATE FUNCTION erase_plans(of_return uuid) RETURNS void
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  plans uuid[] := ARRAY(SELECT n.plan_id FROM public.reintegration_plan n WHERE n.return_id = of_return);
BEGIN
  DELETE FROM public.reintegration_case x WHERE x.return_id = of_return;
  DELETE FROM public.reintegration_extension x WHERE x.return_id = of_return;
  UPDATE public.reintegration_goal x SET sealed = NULL WHERE x.plan_id = ANY (plans);
  UPDATE public.reintegration_payment x SET sealed = NULL WHERE x.plan_id = ANY (plans);
  UPDATE public.reintegration_receipt x SET sealed = NULL WHERE x.plan_id = ANY (plans);
  UPDATE public.reintegration_claim_item x SET sealed = NULL WHERE x.plan_id = ANY (plans);
  UPDATE public.reintegration_funding_request x SET sealed = NULL, decline_sealed = NULL WHERE x.plan_id = ANY (plans);
  UPDATE public.reintegration_report x SET sealed = NULL WHERE x.plan_id = ANY (plans);
  UPDATE public.reintegration_plan x
  SET return_id = NULL,
    arrived_on = date_trunc('month', x.arrived_on::timestamp),
    case_closed_at = (SELECT date_trunc('month', p.state_since) + interval '1 month' FROM public.planned_return p WHERE p.return_id = of_return)
  WHERE x.plan_id = ANY (plans);
END $$;
REVOKE ALL ON FUNCTION erase_plans FROM PUBLIC;
