-- Lists the audience tags of the caller: role, role@organisation, or role@account for someone invited to single cases.
CREATE FUNCTION own_tags() RETURNS text[]
LANGUAGE sql STABLE AS $$
  SELECT array_agg(role) FILTER (WHERE role NOT IN ('representative', 'guardian', 'counsellor')) || array_agg(
    role || '@' || CASE
      WHEN role IN ('representative', 'guardian', 'counsellor') THEN left(
        encode(sha256(convert_to(current_setting('app.user_id', true), 'UTF8')), 'hex'),
        16
      )
      ELSE current_setting('app.organisation', true)
    END
  ) || array_agg(role || '@' || left(encode(sha256(convert_to(current_setting('app.user_id', true), 'UTF8')), 'hex'), 16)) FILTER (
    WHERE role IN ('identifier', 'assessor')
  )
  FROM unnest(string_to_array(current_setting('app.roles', true), ',')) r (role)
$$;
