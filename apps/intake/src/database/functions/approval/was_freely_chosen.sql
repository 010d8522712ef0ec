-- Whether a service was declined freely: without coercion, incapacity, minority or forced removal.
-- Later revisions count too, because coercion is often discovered after it began.
CREATE FUNCTION was_freely_chosen(of_return uuid, of_revision integer, chosen_at timestamptz) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN NOT EXISTS (
    SELECT
    FROM
      (
        VALUES ('coercionSigns', 'yes'), ('canDecide', 'no'), ('isChild', 'yes'), ('returnBasis', 'forced')
      ) unfree (fact, value)
      JOIN public.return_revision v ON v.return_id = of_return AND v.facts ->> unfree.fact = unfree.value
    WHERE NOT EXISTS (
      SELECT FROM public.return_revision ended
      WHERE ended.return_id = of_return
        AND ended.revision > v.revision
        AND ended.revision <= of_revision
        AND ended.recorded_at <= chosen_at
        AND ended.facts ->> unfree.fact NOT IN (unfree.value, 'unknown')
    )
  );
END $$;
REVOKE ALL ON FUNCTION was_freely_chosen FROM PUBLIC;
GRANT EXECUTE ON FUNCTION was_freely_chosen TO intake_acts, intake_projections, intake_worker;
