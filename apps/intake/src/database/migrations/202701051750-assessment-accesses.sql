-- The data protection officer's list of accesses includes readings of a risk assessment.
DROP INDEX audit_entry_personal;
CREATE INDEX audit_entry_personal ON audit_entry (action, audit_entry_id) WHERE action IN (
  'return.read-identity', 'identity.emergency', 'handover.read', 'return.read-file', 'document.read-copy', 'person.export',
  'return.consent', 'return.read-assessment'
);
