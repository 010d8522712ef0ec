-- Whether one ISO 3166-2 region lies in another: yes, no or unknown. A test compares it with regionContains().
CREATE FUNCTION region_contains(container text, region text) RETURNS text
LANGUAGE sql STABLE AS $$
  SELECT CASE
    WHEN container = region
    OR EXISTS (SELECT FROM region_within w WHERE w.region = $2 AND w.container = $1) THEN 'yes'
    WHEN EXISTS (SELECT FROM region_within w WHERE w.region = $1 AND w.container = $2) THEN 'unknown'
    WHEN left(container, 2) = left(region, 2)
    AND (container = ANY ('{GB-ENG,GB-NIR,GB-SCT,GB-WLS,GB-GBN,GB-UKM,GB-EAW}')) <> (
      region = ANY ('{GB-ENG,GB-NIR,GB-SCT,GB-WLS,GB-GBN,GB-UKM,GB-EAW}')
    ) THEN 'unknown'
    ELSE 'no'
  END
$$;
