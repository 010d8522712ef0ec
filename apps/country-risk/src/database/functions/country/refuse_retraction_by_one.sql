-- Requires two analysts to retract an adverse region note.
CREATE FUNCTION refuse_retraction_by_one() RETURNS trigger
LANGUAGE plpgsql SET search_path = public, pg_temp AS $$
BEGIN
  PERFORM FROM region_note WHERE region_note_id = NEW.region_note_id AND (outcome = 'favourable' OR end_asked_by <> NEW.retracted_by);
  IF NOT FOUND THEN
    RAISE EXCEPTION 'a warning is taken back by two analysts' USING ERRCODE = 'check_violation', CONSTRAINT = TG_NAME;
  END IF;
  RETURN NEW;
END $$;
