-- Lists the partners that a case may not have, because a person at risk and a removed relative never share one.
-- The person at risk gives up a shared partner, which the relative knows, unless they are already in its care abroad.
-- Otherwise they come first: the relative gets no partner that has confirmed their support or is being asked for it.
CREATE FUNCTION partners_kept_from(of_case uuid) RETURNS uuid[]
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp AS $$
DECLARE
  live CONSTANT text[] := '{awaiting-call-back,standing,moved}';
  at_risk public.support_case;
  supporting uuid[];
  given_up uuid[];
  kept_from uuid[] := '{}';
BEGIN
  FOR at_risk IN
    SELECT * FROM public.support_case c WHERE c.removed_relatives <> '{}' AND of_case = ANY (c.case_ref || c.removed_relatives)
  LOOP
    supporting := ARRAY(SELECT k.partner_id FROM public.confirmation k WHERE k.case_ref = at_risk.case_ref AND k.state = ANY (live));
    given_up := ARRAY(
      SELECT k.partner_id FROM public.confirmation k WHERE k.case_ref = ANY (at_risk.removed_relatives) AND k.state = ANY (live)
      EXCEPT
      SELECT unnest(supporting) WHERE at_risk.phase = 'departed'
    );
    kept_from := kept_from || CASE
      WHEN at_risk.case_ref = of_case THEN given_up
      ELSE ARRAY(
        SELECT unnest(supporting)
        UNION
        SELECT o.partner_id FROM public.offer o WHERE o.case_ref = at_risk.case_ref AND o.state = 'open'
        EXCEPT
        SELECT unnest(given_up)
      )
    END;
  END LOOP;
  RETURN kept_from;
END $$;
REVOKE ALL ON FUNCTION partners_kept_from FROM PUBLIC;
GRANT EXECUTE ON FUNCTION partners_kept_from TO reintegration_partner_app;
