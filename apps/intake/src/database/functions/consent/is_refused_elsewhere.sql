-- Whether a person has an active refusal of this consent on a linked case.
CREATE FUNCTION is_refused_elsewhere(of_return uuid, of_person uuid, of_code text) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.linked_sharing_refusals(of_return, of_person, of_code));
END $$;
REVOKE ALL ON FUNCTION is_refused_elsewhere FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_refused_elsewhere TO intake_acts;
