-- Whether the destination country refused entry to a traveller, on any linked case, and no later document check (EV-28) answers that.
CREATE FUNCTION is_admission_disproved(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  -- Fast path: this runs on every read, and few cases have a refused entry.
  IF NOT EXISTS (SELECT FROM public.departure_event x WHERE x.return_id = of_return AND x.kind = 'entry-refused')
    AND NOT EXISTS (SELECT FROM public.earlier_file x WHERE x.return_id = of_return)
    AND NOT EXISTS (SELECT FROM public.earlier_file x WHERE x.earlier_id = of_return)
  THEN
    RETURN false;
  END IF;
  RETURN EXISTS (
    SELECT
    FROM
      (
        SELECT of_return
        UNION
        SELECT x.earlier_id FROM public.earlier_file x WHERE x.return_id = of_return
        UNION
        SELECT x.return_id FROM public.earlier_file x WHERE x.earlier_id = of_return
      ) f (file_id)
      CROSS JOIN LATERAL public.unanswered_entry_refusals(of_return, f.file_id) r,
      public.planned_return p
      JOIN public.return_revision v USING (return_id, revision)
    WHERE p.return_id = of_return AND coalesce(r.country = v.destination_country, true)
  );
END $$;
REVOKE ALL ON FUNCTION is_admission_disproved FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_admission_disproved TO intake_acts, intake_projections, intake_worker;
