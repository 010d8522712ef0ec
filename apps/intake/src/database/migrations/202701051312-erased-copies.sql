-- Erasing a case also deletes the keys of the monitors' copies, so any supplied copy may lack its key.
ALTER TABLE document_call DROP CONSTRAINT document_call_copy;
ALTER TABLE document_call ADD CONSTRAINT document_call_copy CHECK (
  (supplied_at IS NULL) = (file_id IS NULL) AND (file_id IS NOT NULL OR sealed IS NULL) AND (file_id IS NULL) = (redacted IS NULL)
);

UPDATE document_call c SET sealed = NULL
WHERE c.sealed IS NOT NULL
  AND EXISTS (SELECT FROM erasure e WHERE e.return_id = c.return_id AND e.part = 'file' AND e.contents_erased_at IS NOT NULL);
