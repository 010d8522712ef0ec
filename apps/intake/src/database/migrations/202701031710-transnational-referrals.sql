-- Intake also publishes requests for assistance in the host country.
ALTER TABLE outbox DROP CONSTRAINT outbox_own_voice,
  ADD CONSTRAINT outbox_own_voice CHECK (NOT headers ?| '{CC,BCC}'::text[] AND CASE exchange
    WHEN '' THEN routing_key = 'intake.events'
    ELSE (split_part(routing_key, '.', 1) = ANY ('{attention,return,evidence-letter,assistance}'::text[]))
    AND NOT routing_key IS DISTINCT FROM (headers ->> 'cloudEvents:type') END);

CREATE TABLE referral_package (
  inbox_id uuid PRIMARY KEY,
  sender text NOT NULL,
  package_id uuid NOT NULL,
  sender_name text NOT NULL,
  sender_country text NOT NULL,
  mechanism text NOT NULL,
  organisation text NOT NULL,
  state text NOT NULL CONSTRAINT referral_package_state CHECK (state IN ('received', 'accepted', 'declined', 'revoked', 'expired')),
  envelope jsonb,
  received_at timestamptz NOT NULL,
  expires_at timestamptz NOT NULL,
  answered_at timestamptz,
  answer_sent_at timestamptz,
  referral_id uuid REFERENCES referral (referral_id) ON DELETE SET NULL,
  CONSTRAINT referral_package_once UNIQUE (sender, package_id),
  CONSTRAINT referral_package_content CHECK ((envelope IS NOT NULL) = (state = 'received'))
);
COMMENT ON TABLE referral_package IS 'Packages from abroad. A row outlives its content and its file, so that a repeated package opens nothing';
COMMENT ON COLUMN referral_package.envelope IS 'Encrypted, as it arrived. Deleted when the package is answered, is revoked or expires';
CREATE INDEX referral_package_of_keeper ON referral_package (organisation, inbox_id);
CREATE INDEX referral_package_expiring ON referral_package (expires_at) WHERE state = 'received';
CREATE INDEX referral_package_of_referral ON referral_package (referral_id) WHERE referral_id IS NOT NULL;

CREATE TABLE referral_figures (
  mechanism text NOT NULL,
  period text NOT NULL,
  tables jsonb NOT NULL,
  counted_at timestamptz NOT NULL,
  PRIMARY KEY (mechanism, period)
);
COMMENT ON TABLE referral_figures IS 'The statistics of a quarter or year, as published: counted once, with small cells suppressed';
