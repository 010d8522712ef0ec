-- An officer may invite an assessor to a case. Like a lawyer's, that invitation needs no release.
ALTER TABLE invitation DROP CONSTRAINT invitation_roles, ADD CONSTRAINT invitation_roles CHECK (cardinality(roles) > 0
  AND roles <@ ARRAY['partner-coordinator', 'partner-caseworker', 'representative', 'guardian', 'counsellor']
  OR cardinality(roles) = 1 AND (renews OR needs_release OR roles = ARRAY['operator'] OR roles = ARRAY['assessor'] AND case_ref IS NOT NULL));
