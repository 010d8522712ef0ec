-- Finds match candidates for these returns across authorities and among referrals, links the matched cases and applies hold_linked_cases().
-- Registering again therefore cannot bypass a refusal. Returns the number held.
CREATE FUNCTION link_and_hold_cases(ids uuid[]) RETURNS integer
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  held int;
BEGIN
  PERFORM public.find_match_candidates(ids);
  PERFORM public.find_referrals_of_returns(ids);
  PERFORM public.link_matched_cases(ids);
  held := public.hold_linked_cases(ids);
  PERFORM public.apply_entry_refusals(ids);
  RETURN held;
END $$;
REVOKE ALL ON FUNCTION link_and_hold_cases FROM PUBLIC;
GRANT EXECUTE ON FUNCTION link_and_hold_cases TO intake_worker;
