CREATE INDEX planned_return_removed_from_family ON planned_return (return_id) WHERE former_parties IS NOT NULL;
