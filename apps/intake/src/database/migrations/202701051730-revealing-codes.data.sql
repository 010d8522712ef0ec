-- Cases that an earlier release reduced still have their services and risk factors. Only a reduced case has lost its destination.
SELECT erase_revealing_codes(ARRAY(
  SELECT p.return_id
  FROM erasure e
    JOIN planned_return p USING (return_id)
    JOIN return_revision v USING (return_id, revision)
  WHERE e.part = 'file' AND e.contents_erased_at IS NOT NULL AND v.destination_country IS NULL
));
