-- Retracts the favourable evidence about a principal who was replaced by another person. Adverse evidence stays.
CREATE FUNCTION retract_replaced_principal_evidence(of_return uuid, of_revision integer, of_act uuid) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  INSERT INTO public.evidence_retraction (return_id, evidence_id, revision, act_id)
  SELECT e.return_id, e.evidence_id, of_revision, of_act
  FROM public.evidence e
    JOIN public.person n ON n.return_id = e.return_id AND n.role = 'principal' AND n.left_at IS NOT NULL
  WHERE e.return_id = of_return
    AND e.outcome = 'favourable'
    AND e.revision < of_revision
    AND coalesce(n.person_ref = ANY (public.persons_concerned(e)), true)
  ON CONFLICT DO NOTHING;
END $$;
REVOKE ALL ON FUNCTION retract_replaced_principal_evidence FROM PUBLIC;
GRANT EXECUTE ON FUNCTION retract_replaced_principal_evidence TO intake_acts;
