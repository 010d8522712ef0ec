-- Whether fitness depends on conditions or a specialist's opinion. The fitness check is then repeated after the journey changes.
CREATE FUNCTION needs_fitness_check_per_journey(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.planned_return p
      JOIN public.return_revision v USING (return_id, revision)
    WHERE p.return_id = of_return AND (v.persons || v.facts) @> '[{"travelFitness": "fit-with-conditions"}]'
  )
  OR EXISTS (
    SELECT FROM public.evidence e
    WHERE e.return_id = of_return
      AND e.kind = 'EV-35'
      AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = e.evidence_id)
  );
END $$;
REVOKE ALL ON FUNCTION needs_fitness_check_per_journey FROM PUBLIC;
GRANT EXECUTE ON FUNCTION needs_fitness_check_per_journey TO intake_acts;
