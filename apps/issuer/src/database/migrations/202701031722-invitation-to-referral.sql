-- An identifier invites a lawyer, guardian or counsellor to one referral.
ALTER TABLE invitation
  ADD COLUMN referral_id uuid,
  ADD CONSTRAINT invitation_one_file CHECK (case_ref IS NULL OR referral_id IS NULL);
