-- Staff may have accounts here. Each holds one role, and is invited by one operator and confirmed by another.
ALTER TABLE account DROP CONSTRAINT account_roles, ADD CONSTRAINT account_roles CHECK (cardinality(roles) = 1
  OR cardinality(roles) > 1 AND roles <@ ARRAY['partner-coordinator', 'partner-caseworker', 'representative', 'guardian', 'counsellor']);

ALTER TABLE invitation DROP CONSTRAINT invitation_roles, ADD CONSTRAINT invitation_roles CHECK (cardinality(roles) > 0
  AND roles <@ ARRAY['partner-coordinator', 'partner-caseworker', 'representative', 'guardian', 'counsellor']
  OR cardinality(roles) = 1 AND (renews OR needs_release OR roles = ARRAY['operator']));

-- Apart from links made on the server, only one operator is ever invited without confirmation: the second.
CREATE UNIQUE INDEX invitation_second_operator ON invitation (roles)
  WHERE roles = ARRAY['operator'] AND NOT renews AND NOT needs_release AND invited_by <> 'system' AND revoked_at IS NULL;
