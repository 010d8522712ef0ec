-- The capitals Ý and ẞ are now transliterated correctly, which changes the tokens of names such as THUÝ. Intake rebuilds the referrals'
-- blind index before it answers requests, and compares everybody on a return again in the background.
DELETE FROM referral_token;
INSERT INTO person_to_index (person_ref) SELECT i.person_ref FROM person_identity i ON CONFLICT DO NOTHING;
