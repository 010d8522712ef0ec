CREATE FUNCTION effect_rank(effect text) RETURNS integer
LANGUAGE sql IMMUTABLE
RETURN CASE effect WHEN 'advisory'::text THEN 0 WHEN 'senior-review'::text THEN 1 WHEN 'blocks'::text THEN 2 ELSE 3 END;
REVOKE ALL ON FUNCTION effect_rank FROM PUBLIC;
