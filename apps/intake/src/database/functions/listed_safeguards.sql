CREATE FUNCTION listed_safeguards(safeguards jsonb) RETURNS TABLE (code text, status text, effect text, residual jsonb)
LANGUAGE sql IMMUTABLE SET search_path = public, pg_temp
BEGIN ATOMIC
 SELECT n.code,
     'not-applicable'::text,
     'advisory'::text,
     NULL::jsonb AS jsonb
    FROM jsonb_array_elements_text((listed_safeguards.safeguards -> 'na'::text)) n(code)
 UNION ALL
  SELECT m.code,
     'satisfied'::text,
     'advisory'::text,
     NULL::jsonb
    FROM jsonb_array_elements_text((listed_safeguards.safeguards -> 'met'::text)) m(code)
 UNION ALL
  SELECT (o.g ->> 'code'::text),
     'open'::text,
     (o.g ->> 'effect'::text),
     NULL::jsonb
    FROM jsonb_array_elements((listed_safeguards.safeguards -> 'open'::text)) o(g)
 UNION ALL
  SELECT (w.g ->> 'code'::text),
     'residual'::text,
     (w.g ->> 'effect'::text),
     (w.g -> 'residual'::text)
    FROM jsonb_array_elements((listed_safeguards.safeguards -> 'residual'::text)) w(g);
END;
REVOKE ALL ON FUNCTION listed_safeguards FROM PUBLIC;
