-- Whether a fact or another named part of the record differs between two revisions.
CREATE FUNCTION differs_between_revisions(a return_revision, b return_revision, named text) RETURNS boolean
LANGUAGE plpgsql IMMUTABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN CASE named
    WHEN 'travelWindow' THEN (a.window_earliest, a.window_latest) IS DISTINCT FROM (b.window_earliest, b.window_latest)
    WHEN 'persons' THEN a.persons <> b.persons
    WHEN 'excludedPlaces' THEN NOT (a.excluded_places @> b.excluded_places AND a.excluded_places <@ b.excluded_places)
    WHEN 'addedServices' THEN NOT (a.added_services @> b.added_services AND a.added_services <@ b.added_services)
    ELSE a.facts -> named IS DISTINCT FROM b.facts -> named
  END;
END $$;
REVOKE ALL ON FUNCTION differs_between_revisions FROM PUBLIC;
