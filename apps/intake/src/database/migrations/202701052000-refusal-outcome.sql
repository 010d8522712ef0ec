CREATE TABLE refusal_outcome (
  act_id uuid NOT NULL CONSTRAINT refusal_outcome_pkey PRIMARY KEY,
  return_id uuid NOT NULL,
  refusal_act_id uuid NOT NULL,
  outcome text NOT NULL CONSTRAINT refusal_outcome_code CHECK (
    outcome IN ('asylum-claim', 'residence-permit', 'toleration', 'none', 'unreachable')
  ),
  attempts jsonb NOT NULL DEFAULT '[]',
  happened_at timestamptz NOT NULL,
  recorded_at timestamptz NOT NULL,
  CONSTRAINT refusal_outcome_act FOREIGN KEY (return_id, act_id) REFERENCES act (return_id, act_id),
  CONSTRAINT refusal_outcome_refusal FOREIGN KEY (return_id, refusal_act_id) REFERENCES act (return_id, act_id)
);
COMMENT ON COLUMN refusal_outcome.outcome IS 'The outcome of protection, or unreachable if the person could not be notified';
CREATE INDEX refusal_outcome_of_return ON refusal_outcome (return_id);

ALTER TABLE planned_return ADD COLUMN refusal_grace_until timestamptz;
COMMENT ON COLUMN planned_return.refusal_grace_until IS 'Set for refusals of earlier releases, whose next steps are not due before then';
CREATE INDEX planned_return_waits_after_refusal ON planned_return (organisation, state) WHERE turn_about IN ('refused', 'protection');
