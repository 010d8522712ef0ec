-- Derives the id of the hold that one danger report places on a return, so that a report which is delivered twice holds once.
-- A hold that ended because the two cases were of different people gets a successor, in case they are linked again.
CREATE FUNCTION danger_hold_id(held uuid, of_return uuid, of_version integer, of_act uuid) RETURNS uuid
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  seed text := concat(held, of_return, of_version, of_act);
  id uuid;
BEGIN
  LOOP
    id := overlay(overlay(md5(seed) PLACING '3' FROM 13) PLACING '8' FROM 17)::uuid;
    EXIT WHEN NOT EXISTS (
      SELECT FROM public.stop_end e
        JOIN public.act a USING (return_id, act_id)
      WHERE e.return_id = held AND e.stop_id = id AND a.payload ? 'unfounded' AND NOT public.is_retracted(held, e.act_id)
    );
    seed := id::text;
  END LOOP;
  RETURN id;
END $$;
REVOKE ALL ON FUNCTION danger_hold_id FROM PUBLIC;
