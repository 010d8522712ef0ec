-- Refuses the second analyst's retraction of an adverse region note 72 hours or more after the first one's request.
CREATE FUNCTION refuse_late_retraction() RETURNS trigger
LANGUAGE plpgsql SET search_path = public, pg_temp AS $$
BEGIN
  PERFORM FROM region_note
  WHERE region_note_id = NEW.region_note_id
    AND (outcome = 'favourable' OR coalesce(NEW.retracted_at < end_asked_at + interval '72 hours', false));
  IF NOT FOUND THEN
    RAISE EXCEPTION 'the request to take this warning back has lapsed' USING ERRCODE = 'check_violation', CONSTRAINT = TG_NAME;
  END IF;
  RETURN NEW;
END $$;
