ALTER TABLE case_access DROP CONSTRAINT case_access_role,
  ADD CONSTRAINT case_access_role CHECK (role IN ('representative', 'guardian', 'counsellor', 'identifier', 'assessor'));
ALTER TABLE consent DROP CONSTRAINT consent_code, ADD CONSTRAINT consent_code CHECK (code ~ '^CN-(0[1-7]|11)$');

CREATE TABLE assessment_draft (
  return_id uuid NOT NULL REFERENCES planned_return (return_id) ON DELETE CASCADE,
  part_id text NOT NULL,
  person_ref uuid,
  version integer NOT NULL,
  revision integer NOT NULL,
  digest text NOT NULL,
  sealed bytea NOT NULL,
  saved_by text NOT NULL,
  saved_at timestamptz NOT NULL,
  PRIMARY KEY (return_id, part_id)
);
COMMENT ON TABLE assessment_draft IS 'The working copy of a risk assessment. It remains after signing, as the start of the next version';
COMMENT ON COLUMN assessment_draft.person_ref IS 'The child that the part is about, whose key encrypts it';
COMMENT ON COLUMN assessment_draft.revision IS 'The case''s revision when the part was last saved';
CREATE INDEX assessment_draft_of_disclosures ON assessment_draft (return_id) WHERE part_id = 'disclosures';

CREATE TABLE assessment (
  return_id uuid NOT NULL REFERENCES planned_return (return_id) ON DELETE CASCADE,
  version integer NOT NULL,
  evidence_id uuid NOT NULL,
  revision integer NOT NULL,
  signed_by text NOT NULL,
  signer_name bytea NOT NULL,
  organisation text NOT NULL,
  signed_at timestamptz NOT NULL,
  digest text NOT NULL,
  outline jsonb NOT NULL,
  PRIMARY KEY (return_id, version)
);
COMMENT ON TABLE assessment IS 'A signed version of a risk assessment. Its signer declared their independence';
COMMENT ON COLUMN assessment.outline IS 'The id and digest of each part, in order. Emptied when the case is erased';

CREATE TABLE assessment_part (
  return_id uuid NOT NULL,
  version integer NOT NULL,
  part_id text NOT NULL,
  person_ref uuid,
  sealed bytea NOT NULL,
  PRIMARY KEY (return_id, version, part_id),
  FOREIGN KEY (return_id, version) REFERENCES assessment ON DELETE CASCADE
);

CREATE TABLE assessment_source (
  return_id uuid NOT NULL,
  version integer NOT NULL,
  position integer NOT NULL,
  part_id text NOT NULL,
  report_mark text,
  publisher text,
  published_on date,
  status text NOT NULL CONSTRAINT assessment_source_status CHECK (status IN ('current', 'replaced', 'withdrawn')),
  PRIMARY KEY (return_id, version, position),
  FOREIGN KEY (return_id, version, part_id) REFERENCES assessment_part ON DELETE CASCADE
);
COMMENT ON COLUMN assessment_source.report_mark IS 'A keyed digest of the report''s id';
COMMENT ON COLUMN assessment_source.status IS 'The report''s status at the signature';
CREATE INDEX assessment_source_of_report ON assessment_source (report_mark);

CREATE TABLE outdated_report (
  report_mark text PRIMARY KEY,
  status text NOT NULL CONSTRAINT outdated_report_status CHECK (status IN ('replaced', 'withdrawn'))
);
