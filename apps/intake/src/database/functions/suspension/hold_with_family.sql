-- Applies hold_for_related() when someone joins a family, and before a signature, approval or departure.
CREATE FUNCTION hold_with_family() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM public.hold_for_related(
    NEW.return_id,
    CASE
      WHEN TG_WHEN = 'BEFORE' THEN NEW.return_id
    END
  );
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION hold_with_family FROM PUBLIC;
