-- Whether the partner of an enquiry was barred from its case or suspended.
CREATE FUNCTION is_partner_out(of_enquiry uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.enquiry e JOIN public.partner_heard_out o USING (return_id, partner_id) WHERE e.enquiry_id = of_enquiry);
END $$;
REVOKE ALL ON FUNCTION is_partner_out FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_partner_out TO intake_acts;
