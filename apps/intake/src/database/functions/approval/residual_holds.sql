-- Whether a safeguard that depends on support is satisfied. One alternative must hold in all its groups.
-- A group holds if at least one of its services is required and every required one is confirmed. Nothing holds by being empty.
CREATE FUNCTION residual_holds(residual jsonb, required text[], confirmed text[], all_covered boolean) RETURNS boolean
LANGUAGE plpgsql IMMUTABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  alternative jsonb;
  services jsonb;
  holds boolean;
BEGIN
  IF residual ? 'requiredServices' AND NOT (residual -> 'requiredServices' = 'true' AND all_covered) THEN
    RETURN false;
  END IF;
  IF NOT residual ? 'alternatives' THEN
    RETURN residual ? 'requiredServices';
  END IF;
  FOR alternative IN SELECT * FROM jsonb_array_elements(residual -> 'alternatives') LOOP
    holds := jsonb_array_length(alternative) > 0;
    FOR services IN SELECT * FROM jsonb_array_elements(alternative) LOOP
      holds := holds
      AND EXISTS (SELECT FROM jsonb_array_elements_text(services) s (code) WHERE s.code = ANY (required))
      AND NOT EXISTS (
        SELECT FROM jsonb_array_elements_text(services) s (code) WHERE s.code = ANY (required) AND NOT s.code = ANY (confirmed)
      );
    END LOOP;
    IF holds THEN
      RETURN true;
    END IF;
  END LOOP;
  RETURN false;
END $$;
REVOKE ALL ON FUNCTION residual_holds FROM PUBLIC;
