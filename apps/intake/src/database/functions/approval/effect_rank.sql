-- Orders safeguard effects from advisory (0) to absolute bar (3). An unknown effect counts as the strongest.
CREATE FUNCTION effect_rank(effect text) RETURNS integer
LANGUAGE sql IMMUTABLE
RETURN CASE effect WHEN 'advisory' THEN 0 WHEN 'senior-review' THEN 1 WHEN 'blocks' THEN 2 ELSE 3 END;
REVOKE ALL ON FUNCTION effect_rank FROM PUBLIC;
