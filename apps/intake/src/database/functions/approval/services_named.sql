-- Lists the services on which a safeguard depends. The person cannot decline these.
CREATE FUNCTION services_named(safeguards jsonb) RETURNS text[]
LANGUAGE sql IMMUTABLE SET search_path = public, pg_temp
RETURN ARRAY(
  SELECT DISTINCT s.code
  FROM jsonb_array_elements(safeguards -> 'residual') w (safeguard)
    CROSS JOIN LATERAL jsonb_array_elements(coalesce(w.safeguard -> 'residual' -> 'alternatives', '[]')) a (groups)
    CROSS JOIN LATERAL jsonb_array_elements(a.groups) g (services)
    CROSS JOIN LATERAL jsonb_array_elements_text(g.services) s (code)
);
REVOKE ALL ON FUNCTION services_named FROM PUBLIC;
