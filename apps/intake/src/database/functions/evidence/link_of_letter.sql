-- Returns the evidence request and link number that an e-mail refers to.
CREATE FUNCTION link_of_letter(of_letter uuid) RETURNS TABLE (request_id uuid, link_number integer)
LANGUAGE sql STABLE SECURITY DEFINER SET search_path = public, pg_temp AS $$
  SELECT r.evidence_request_id, r.link_number FROM public.evidence_request r WHERE r.letter_id = of_letter
$$;
REVOKE ALL ON FUNCTION link_of_letter FROM PUBLIC;
GRANT EXECUTE ON FUNCTION link_of_letter TO intake_acts;
