-- Deletes the parts that an erasure covers: of the draft, of every signed version with its sources, and of every decision document.
CREATE FUNCTION erase_assessment(e erasure) RETURNS void
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  of_part CONSTANT text := CASE e.part WHEN 'reports' THEN 'health' WHEN 'person' THEN 'child-' || e.person_ref ELSE e.part END;
BEGIN
  DELETE FROM public.assessment_draft x WHERE x.return_id = e.return_id AND (e.part = 'file' OR x.part_id = of_part);
  DELETE FROM public.assessment_part x WHERE x.return_id = e.return_id AND (e.part = 'file' OR x.part_id = of_part);
  DELETE FROM public.decision_document_part x
  WHERE x.return_id = e.return_id AND (e.part = 'file' OR x.part_id = of_part OR x.person_ref = e.person_ref);
  -- The ids of the parts name the person's risks.
  UPDATE public.assessment x SET outline = '[]' WHERE x.return_id = e.return_id AND e.part = 'file';
END $$;
REVOKE ALL ON FUNCTION erase_assessment FROM PUBLIC;
