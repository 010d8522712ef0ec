-- Matching now finds age disputes and mistyped birth years. Intake rebuilds the referrals' blind index before it answers requests,
-- and compares everybody on a return again in the background.
DELETE FROM referral_token;
INSERT INTO person_to_index (person_ref) SELECT i.person_ref FROM person_identity i ON CONFLICT DO NOTHING;

-- Only a correction can have brought two different birth years into a pair that is already scored.
SELECT rescore_matches_of(i.person_ref) FROM person_identity i WHERE i.first_birth_date IS NOT NULL;
UPDATE referral_match SET is_due = true WHERE status = 'unrelated';
