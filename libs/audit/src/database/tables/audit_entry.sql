CREATE TRIGGER audit_entry_append_only BEFORE UPDATE OR TRUNCATE ON audit_entry FOR EACH STATEMENT EXECUTE FUNCTION refuse_rewriting();
CREATE TRIGGER audit_entry_kept AFTER DELETE ON audit_entry REFERENCING OLD TABLE AS ended FOR EACH STATEMENT
  EXECUTE FUNCTION refuse_early_end();
CREATE TRIGGER audit_entry_queued AFTER INSERT ON audit_entry REFERENCING NEW TABLE AS recorded FOR EACH STATEMENT
  EXECUTE FUNCTION queue_for_audit_log();

-- Only the complaints body reads the entries about complaints and their alerts. log/withheld-entry.ts names the same entries.
-- The verifier sets `app.verifies_log`. It has the database's password, and prints an entry only if it was tampered with.
CREATE POLICY audit_entry_confidential ON audit_entry AS RESTRICTIVE FOR SELECT
  USING (
    NOT (action LIKE 'complaint.%' OR action = 'alert.acknowledge' AND coalesce(detail ->> 'code', '') IN ('AL-59', 'AL-60'))
    OR (SELECT current_setting('app.roles', true) = 'system' AND current_setting('app.organisation', true) = 'system')
    OR (SELECT current_setting('app.verifies_log', true) = 'true')
    OR organisation = (SELECT current_setting('app.organisation', true))
    AND (SELECT 'monitor' = ANY (string_to_array(current_setting('app.roles', true), ',')))
  );
