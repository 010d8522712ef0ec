-- Starts the plan's deadline after an arrival. A new plan, visit or concern schedules a refresh of the stored outcome.
CREATE FUNCTION watch_reintegration() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF TG_ARGV[0] = 'arrival' THEN
    INSERT INTO public.reintegration_case (return_id, check_at) VALUES (NEW.return_id, 'epoch')
    ON CONFLICT (return_id) DO UPDATE SET check_at = 'epoch', has_work = true;
  ELSE
    UPDATE public.reintegration_case r SET index_requests = r.index_requests + 1
    WHERE r.return_id = NEW.return_id AND EXISTS (SELECT FROM public.reintegration_plan n WHERE n.return_id = NEW.return_id);
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION watch_reintegration FROM PUBLIC;
