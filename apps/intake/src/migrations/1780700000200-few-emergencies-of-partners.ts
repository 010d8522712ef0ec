import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Four people's share: a raid on a shelter concerns many at once. */
const MOST = 20;

/** A coordinator invites colleagues alone, and so himself under other names, each with the emergencies of an account. */
export class FewEmergenciesOfPartners1780700000200 implements MigrationInterface {
  readonly name = 'FewEmergenciesOfPartners1780700000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION refuse_many_emergencies_of_partner() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM pg_advisory_xact_lock(hashtext('emergency-access'));
  IF (SELECT count(DISTINCT e.return_id) FROM public.emergency_access e JOIN public.act a USING (act_id)
       WHERE e.opened_at > NEW.opened_at - interval '24 hours' AND e.return_id <> NEW.return_id
         AND a.organisation = (SELECT organisation FROM public.act WHERE act_id = NEW.act_id)) >= ${String(MOST)} THEN
    RAISE EXCEPTION 'A partner opens at most ${String(MOST)} cases a day in an emergency' USING ERRCODE = 'check_violation', CONSTRAINT = 'emergency_access_few_of_partner';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_many_emergencies_of_partner() FROM PUBLIC;
CREATE TRIGGER emergency_access_few_of_partner BEFORE INSERT ON emergency_access FOR EACH ROW WHEN (NEW.role LIKE 'partner-%')
  EXECUTE FUNCTION refuse_many_emergencies_of_partner();`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION refuse_many_emergencies_of_partner() CASCADE');
  }
}
