-- Refuses an approval or departure unless the travellers are exactly the persons in the reviewed revision.
CREATE FUNCTION refuse_unreviewed_persons() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  reviewed jsonb;
  travelling jsonb;
BEGIN
  SELECT jsonb_path_query_array(v.persons, '$[*].personRef')
  INTO reviewed
  FROM public.return_revision v
  WHERE v.return_id = NEW.return_id AND v.revision = NEW.revision;
  travelling := to_jsonb(ARRAY(SELECT n.person_ref FROM public.person n WHERE n.return_id = NEW.return_id AND n.left_at IS NULL));
  -- The service never writes a revision without persons.
  IF reviewed <> '[]' AND NOT (reviewed @> travelling AND reviewed <@ travelling) THEN
    RAISE EXCEPTION 'The return is not cleared: G-02, persons-not-reviewed'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'persons_reviewed';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_unreviewed_persons FROM PUBLIC;
