ALTER TABLE support_case ADD COLUMN removed_relatives uuid[] NOT NULL DEFAULT '{}';
COMMENT ON COLUMN support_case.removed_relatives IS 'The cases of relatives who were removed from this family as a danger';
CREATE INDEX support_case_with_removed_relatives ON support_case (case_ref) WHERE removed_relatives <> '{}';
