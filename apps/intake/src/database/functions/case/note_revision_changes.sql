-- Notes what a new revision changes, so that a search of the history can skip the other revisions without decompressing their facts.
CREATE FUNCTION note_revision_changes() RETURNS trigger
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  SELECT
    ARRAY(SELECT key FROM jsonb_each(b.facts) x FULL JOIN jsonb_each(NEW.facts) y USING (key) WHERE x.value IS DISTINCT FROM y.value)
    || array_remove(ARRAY[
      CASE WHEN b.persons <> NEW.persons THEN 'persons' END,
      CASE WHEN (b.window_earliest, b.window_latest) IS DISTINCT FROM (NEW.window_earliest, NEW.window_latest) THEN 'travelWindow' END,
      CASE WHEN b.excluded_places <> NEW.excluded_places THEN 'placesOfRisk' END
    ], NULL)
  INTO NEW.changed
  FROM public.return_revision b
  WHERE b.return_id = NEW.return_id AND b.revision = NEW.revision - 1;
  RETURN NEW;
END $$;
