ALTER TABLE stop DROP CONSTRAINT stop_cause,
  ADD CONSTRAINT stop_cause CHECK (cause IN ('stop', 'person-missing', 'same-person', 'papers-in-doubt', 'not-safe', 'referral'));
ALTER TABLE stop_end DROP CONSTRAINT stop_end_role, ADD CONSTRAINT stop_end_role CHECK (ended_role IN ('senior-officer', 'system'));

CREATE TABLE referral_match (
  match_id uuid PRIMARY KEY DEFAULT gen_random_uuid(),
  referral_id uuid NOT NULL REFERENCES referral (referral_id) ON DELETE CASCADE,
  return_id uuid NOT NULL REFERENCES planned_return (return_id) ON DELETE CASCADE,
  person_ref uuid NOT NULL REFERENCES person (person_ref) ON DELETE CASCADE,
  case_ref uuid NOT NULL,
  authority text NOT NULL,
  person_role text NOT NULL,
  source text NOT NULL DEFAULT 'index' CONSTRAINT referral_match_source CHECK (source IN ('index', 'case-reference', 'return')),
  status text NOT NULL DEFAULT 'candidate'
    CONSTRAINT referral_match_status CHECK (status IN ('candidate', 'unrelated', 'open', 'linked', 'different')),
  strength text NOT NULL DEFAULT 'none' CONSTRAINT referral_match_strength CHECK (strength IN ('none', 'weak', 'strong')),
  comparison jsonb NOT NULL DEFAULT '[]',
  rejected_by text[] NOT NULL DEFAULT '{}',
  is_settled boolean NOT NULL DEFAULT false,
  holds boolean NOT NULL GENERATED ALWAYS AS (status = 'open' OR status = 'linked' AND NOT is_settled) STORED,
  conflicts text[] NOT NULL DEFAULT '{}',
  has_retraction boolean NOT NULL DEFAULT false,
  is_due boolean NOT NULL DEFAULT true,
  found_at timestamptz NOT NULL,
  decided_at timestamptz,
  CONSTRAINT referral_match_once UNIQUE (referral_id, person_ref),
  CONSTRAINT referral_match_two_identifiers CHECK (
    status <> 'different' OR (rejected_by[1] <> rejected_by[2]) IS TRUE OR source = 'case-reference' AND strength = 'none'
  )
);
COMMENT ON TABLE referral_match IS 'A referred person who may be somebody on a return. A candidate is not scored yet';
COMMENT ON COLUMN referral_match.rejected_by IS 'Identifiers who answered that these are different people';
COMMENT ON COLUMN referral_match.is_settled IS 'The return is filled, the person is no companion, and no withheld warning is contradicted';
COMMENT ON COLUMN referral_match.has_retraction IS 'A record or the link was retracted since the return was last filled';
COMMENT ON COLUMN referral_match.is_due IS 'The match waits to be scored, or the return to be filled. Meanwhile the return cannot be approved';
CREATE INDEX referral_match_of_return ON referral_match (return_id);
CREATE INDEX referral_match_of_person ON referral_match (person_ref);
CREATE INDEX referral_match_due ON referral_match (case_ref) WHERE is_due;
CREATE INDEX referral_match_listed ON referral_match (found_at, match_id) WHERE status IN ('open', 'linked', 'different');

CREATE TABLE referral_fill (
  return_id uuid PRIMARY KEY REFERENCES planned_return (return_id) ON DELETE CASCADE,
  facts jsonb NOT NULL,
  evidence_ids uuid[] NOT NULL
);
COMMENT ON TABLE referral_fill IS 'The facts and evidence that linked referrals have put on a return';
