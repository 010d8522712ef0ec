-- planned_return_read decides which cases a request may see, and the other tables of a case follow it. Consumers and workers cross
-- organisations with roles that no HTTP request uses. The restrictive *_for_nobody policies hide everything from those roles if a user's
-- context is set. The *_no_partner and *_no_monitor policies keep partners and monitors out, whatever a statement asks.
CREATE TRIGGER planned_return_follows_refusals AFTER UPDATE OF organisation ON planned_return FOR EACH ROW
  WHEN (old.organisation <> new.organisation) EXECUTE FUNCTION apply_entry_refusals_after_transfer();
CREATE TRIGGER planned_return_holds_later AFTER UPDATE ON planned_return REFERENCING OLD TABLE AS before NEW TABLE AS after
  FOR EACH STATEMENT EXECUTE FUNCTION hold_after_linked_case_change();
CREATE TRIGGER planned_return_holds_with_family AFTER UPDATE OF party_id ON planned_return FOR EACH ROW WHEN (new.party_id IS NOT NULL)
  EXECUTE FUNCTION hold_with_family();
CREATE TRIGGER planned_return_joins BEFORE UPDATE OF party_id ON planned_return FOR EACH ROW
  WHEN (old.party_id IS DISTINCT FROM new.party_id) EXECUTE FUNCTION stamp_joining();
CREATE TRIGGER planned_return_not_by_onlookers BEFORE UPDATE OF organisation, revision, submitted_at, party_id, responsible_officer,
  deputy, deputy_from, deputy_until, team ON planned_return FOR EACH ROW EXECUTE FUNCTION refuse_change_by_observers();
CREATE TRIGGER planned_return_notifies_referrals AFTER UPDATE OF state ON planned_return FOR EACH ROW WHEN (old.state <> new.state)
  EXECUTE FUNCTION note_news_for_referrals();
CREATE TRIGGER planned_return_only_forward BEFORE UPDATE OF revision, submitted_at, party_id ON planned_return FOR EACH ROW
  WHEN (old.revision IS DISTINCT FROM new.revision OR old.submitted_at IS DISTINCT FROM new.submitted_at
  OR old.party_id IS DISTINCT FROM new.party_id) EXECUTE FUNCTION refuse_rewritten_return();
CREATE TRIGGER planned_return_rechecks_referrals AFTER UPDATE OF revision, state ON planned_return FOR EACH ROW
  WHEN (old.revision <> new.revision OR old.state <> new.state AND old.state IN ('refused', 'withdrawn', 'closed'))
  EXECUTE FUNCTION recheck_referral_matches();
CREATE CONSTRAINT TRIGGER planned_return_revision_settled AFTER UPDATE OF revision ON planned_return DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW WHEN (old.revision IS DISTINCT FROM new.revision AND old.revision > 0) EXECUTE FUNCTION reevaluate_after_revision();
CREATE TRIGGER planned_return_state_justified BEFORE INSERT OR UPDATE ON planned_return FOR EACH ROW
  WHEN (new.state IN ('approved', 'departed', 'departed-outside', 'arrived', 'in-follow-up', 'closed', 'withdrawn'))
  EXECUTE FUNCTION refuse_unjustified_state();
CREATE TRIGGER revision_holds_untied AFTER UPDATE OF revision ON planned_return FOR EACH ROW WHEN (old.revision <> new.revision
  AND array_remove(new.former_parties, new.party_id) <> '{}'::uuid[]) EXECUTE FUNCTION hold_removed_adult_with_child();

ALTER TABLE planned_return ENABLE ROW LEVEL SECURITY;
CREATE POLICY planned_return_change ON planned_return FOR UPDATE TO intake_acts
  USING (
    organisation = (SELECT current_setting('app.organisation', true))
    AND (SELECT app_has_role('officer') OR app_has_role('senior-officer') OR app_has_role('identifier') OR app_has_role('dpo') OR app_has_role('assessor'))
    OR submitted_at IS NOT NULL
    AND (
      (SELECT app_has_role('monitor'))
      AND NOT organisation = (SELECT current_setting('app.organisation', true))
      OR is_involved(return_id)
    )
  )
  WITH CHECK (true);
CREATE POLICY planned_return_derive ON planned_return FOR UPDATE TO intake_projections, intake_worker USING (true);
CREATE POLICY planned_return_discard ON planned_return FOR DELETE TO intake_worker USING (submitted_at IS NULL AND revision = 0);
CREATE POLICY planned_return_discard_own ON planned_return FOR DELETE TO intake_acts
  USING (
    submitted_at IS NULL
    AND revision = 0
    AND organisation = (SELECT current_setting('app.organisation', true))
    AND (SELECT app_has_role('officer') OR app_has_role('senior-officer') OR app_has_role('identifier') OR app_has_role('dpo'))
  );
CREATE POLICY planned_return_linked ON planned_return FOR SELECT TO intake_acts
  USING (current_setting('app.user_id', true) LIKE 'link|%' AND is_open_to_link(return_id));
CREATE POLICY planned_return_linked_change ON planned_return FOR UPDATE TO intake_acts
  USING ((SELECT current_setting('app.user_id', true) LIKE 'link|%') AND is_open_to_link(return_id))
  WITH CHECK (true);
CREATE POLICY planned_return_read ON planned_return FOR SELECT TO intake_acts
  USING (
    organisation = current_setting('app.organisation', true)
    AND string_to_array(current_setting('app.roles', true), ',') && '{officer,senior-officer,identifier,dpo,assessor}'::text[]
    OR submitted_at IS NOT NULL
    AND (app_has_role('monitor') AND NOT organisation = current_setting('app.organisation', true) OR is_involved(return_id))
  );
CREATE POLICY planned_return_register ON planned_return FOR INSERT TO intake_acts
  WITH CHECK (
    organisation = (SELECT current_setting('app.organisation', true))
    AND (SELECT app_has_role('officer') OR app_has_role('senior-officer') OR app_has_role('identifier') OR app_has_role('dpo'))
  );
CREATE POLICY planned_return_system ON planned_return FOR SELECT TO intake_projections, intake_worker USING (true);
CREATE POLICY planned_return_for_nobody ON planned_return AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, UPDATE (party_id, revision, event_version, guard_version, state, state_reasons, state_as_of, state_since,
  next_change_at, announced_state, attention, submitted_at, responsible_officer, deputy, deputy_from, deputy_until, team, due_at, turn_of,
  turn_about, support_paused, support_checked_revision, arrival_shared,
  transit_alert_at), DELETE ON planned_return TO intake_acts;
GRANT SELECT, UPDATE (event_version, guard_version, state, state_reasons, state_as_of, state_since, next_change_at, announced_state,
  attention, due_at, turn_of, turn_about, support_paused, support_checked_revision, arrival_shared,
  transit_alert_at) ON planned_return TO intake_projections;
GRANT SELECT, UPDATE (event_version, guard_version, state, state_reasons, state_as_of, state_since, next_change_at, announced_state,
  attention, due_at, turn_of, turn_about, support_paused, support_checked_revision, arrival_shared,
  transit_alert_at), DELETE ON planned_return TO intake_worker;
