ALTER TABLE return_revision ADD COLUMN changed text[] CONSTRAINT return_revision_changed CHECK (changed IS NULL OR revision > 1);
COMMENT ON COLUMN return_revision.changed IS
  'The facts that differ from the revision before, and persons, travelWindow or placesOfRisk. Null if anything may differ';

CREATE INDEX act_revision_event ON act (return_id) WHERE payload ?| '{happenedAgain,replaced,corrected}';
CREATE INDEX risk_review_of_revision ON risk_review (return_id, revision, version);

-- While most cases are new, the planner would expect one row for each, and compare all rows of a long case with each other.
ALTER TABLE act ALTER return_id SET (n_distinct = -0.1);
ALTER TABLE evidence ALTER return_id SET (n_distinct = -0.1);
ALTER TABLE return_revision ALTER return_id SET (n_distinct = -0.1);
