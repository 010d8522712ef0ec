-- Requires leaves to be numbered without gaps.
CREATE FUNCTION refuse_gap() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, public, pg_temp AS $$
DECLARE
  first bigint;
  last bigint;
  leaves bigint;
BEGIN
  SELECT min(leaf_index), max(leaf_index), count(*) INTO first, last, leaves FROM appended;
  IF leaves > 0
    AND (last - first + 1 <> leaves OR first <> coalesce((SELECT max(leaf_index) + 1 FROM public.audit_leaf WHERE leaf_index < first), 0))
  THEN
    RAISE EXCEPTION 'leaves are numbered without gaps' USING ERRCODE = 'restrict_violation';
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION refuse_gap FROM PUBLIC;
