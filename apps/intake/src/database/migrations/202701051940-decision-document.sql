CREATE TABLE decision_document_part (
  return_id uuid NOT NULL,
  act_id uuid NOT NULL,
  part_id text NOT NULL,
  person_ref uuid,
  sealed bytea NOT NULL,
  PRIMARY KEY (return_id, act_id, part_id),
  FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id) ON DELETE CASCADE
);
COMMENT ON TABLE decision_document_part IS 'A part of a decision document, as it was at the last signature';
COMMENT ON COLUMN decision_document_part.act_id IS 'The signature that completed the decision';
COMMENT ON COLUMN decision_document_part.person_ref IS 'The person that the part is about, whose key encrypts it';
