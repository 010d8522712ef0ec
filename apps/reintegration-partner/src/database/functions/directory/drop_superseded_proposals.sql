-- Drops proposed changes to fields that have changed since the proposal.
CREATE FUNCTION drop_superseded_proposals() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
  NEW.proposed := nullif(
    NEW.proposed - ARRAY(
      SELECT wish
      FROM jsonb_object_keys(OLD.proposed) wish,
        lower(regexp_replace(wish, '([A-Z])', '_\1', 'g')) field
      WHERE to_jsonb(NEW) -> field IS DISTINCT FROM to_jsonb(OLD) -> field
    ),
    '{}'
  );
  RETURN NEW;
END $$;
