-- Re-evaluates cases that are linked to a case with a refused entry.
CREATE FUNCTION apply_entry_refusals(ids uuid[]) RETURNS void
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  files uuid[] := ARRAY(
    SELECT CASE r.return_id
      WHEN f.return_id THEN f.earlier_id
      ELSE f.return_id
    END
    FROM public.earlier_file f
      JOIN public.departure_event r ON r.return_id IN (f.return_id, f.earlier_id) AND r.kind = 'entry-refused'
    WHERE f.return_id = ANY (ids) OR f.earlier_id = ANY (ids)
  );
BEGIN
  IF files = '{}' THEN
    RETURN;
  END IF;
  files := ARRAY(
    SELECT p.return_id
    FROM public.planned_return p
    WHERE p.return_id = ANY (files)
      AND p.state IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended')
    ORDER BY 1
    FOR UPDATE
  );
  PERFORM public.reevaluate_approvals(ARRAY(SELECT f FROM unnest(files) f WHERE public.is_admission_disproved(f)));
  UPDATE public.planned_return p SET next_change_at = public.guard_now() WHERE p.return_id = ANY (files);
END $$;
REVOKE ALL ON FUNCTION apply_entry_refusals FROM PUBLIC;
