-- Whether a partner's report states danger. Failing to reach the person is not danger by itself.
CREATE FUNCTION reports_danger(kind text, detail jsonb) RETURNS boolean
LANGUAGE sql IMMUTABLE
RETURN kind = 'concern'
  OR detail @> '{"condition": "concern"}'
  OR detail @> '{"signsOfDanger": true}'
  OR (detail @> '{"adverse": true}' AND NOT detail @> '{"notReached": true}');
REVOKE ALL ON FUNCTION reports_danger FROM PUBLIC;
GRANT EXECUTE ON FUNCTION reports_danger TO intake_acts, intake_projections, intake_worker;
