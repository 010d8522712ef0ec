CREATE TRIGGER referral_match_holds_delete AFTER DELETE ON referral_match FOR EACH ROW WHEN (old.holds) EXECUTE FUNCTION hold_for_referral();
CREATE TRIGGER referral_match_holds_insert AFTER INSERT ON referral_match FOR EACH ROW WHEN (new.holds) EXECUTE FUNCTION hold_for_referral();
CREATE TRIGGER referral_match_holds_update AFTER UPDATE ON referral_match FOR EACH ROW WHEN (old.holds <> new.holds)
  EXECUTE FUNCTION hold_for_referral();
CREATE TRIGGER referral_match_releases AFTER DELETE ON referral_match FOR EACH ROW WHEN (old.status = 'linked' OR old.has_retraction)
  EXECUTE FUNCTION release_filled_facts();

-- Officers have no role on a referral, so they neither read nor change a match.
ALTER TABLE referral_match ENABLE ROW LEVEL SECURITY;
CREATE POLICY referral_match_read ON referral_match FOR SELECT TO intake_acts
  USING (
    status IN ('open', 'linked', 'different')
    AND EXISTS (
      SELECT FROM referral r
      WHERE r.referral_id = referral_match.referral_id
        AND referral_roles(r.referral_id, r.organisation) && '{identifier,representative,guardian,monitor}'::text[]
    )
  );
CREATE POLICY referral_match_system ON referral_match TO intake_acts, intake_projections, intake_worker USING ((SELECT is_system()));

GRANT SELECT, INSERT, UPDATE, DELETE ON referral_match TO intake_acts;
GRANT SELECT, UPDATE (is_due, has_retraction) ON referral_match TO intake_projections, intake_worker;
