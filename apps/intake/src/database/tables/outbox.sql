-- The role that handles requests may not write reviews or confirmations. It may therefore publish only intake's own messages, since a
-- review that it published would come back to intake's consumers.
ALTER TABLE outbox ENABLE ROW LEVEL SECURITY;
CREATE POLICY outbox_count ON outbox FOR SELECT TO intake_acts USING (true);
CREATE POLICY outbox_say ON outbox FOR INSERT TO intake_acts
  WITH CHECK (
    exchange <> ''
    AND routing_key ~ '^(return|attention|evidence-letter|assistance)[.]'
    AND routing_key = (headers ->> 'cloudEvents:type')
    AND NOT headers ?| '{CC,BCC}'::text[]
  );
CREATE POLICY outbox_system ON outbox TO intake_projections, intake_worker USING (true);
CREATE POLICY outbox_for_nobody ON outbox AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, UPDATE, DELETE ON outbox TO intake_projections, intake_worker;
GRANT SELECT (outbox_id), INSERT ON outbox TO intake_acts;
