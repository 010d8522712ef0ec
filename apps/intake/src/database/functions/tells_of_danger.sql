CREATE FUNCTION tells_of_danger(kind text, detail jsonb) RETURNS boolean
LANGUAGE sql IMMUTABLE
RETURN ((kind = 'concern'::text) OR (detail @> '{"condition": "concern"}'::jsonb) OR (detail @> '{"signsOfDanger": true}'::jsonb) OR ((detail @> '{"adverse": true}'::jsonb) AND (NOT (detail @> '{"notReached": true}'::jsonb))));
REVOKE ALL ON FUNCTION tells_of_danger FROM PUBLIC;
GRANT EXECUTE ON FUNCTION tells_of_danger TO intake_acts, intake_projections, intake_worker;
