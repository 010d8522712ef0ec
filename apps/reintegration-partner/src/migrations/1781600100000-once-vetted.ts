import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const DROPS_WISH = `IF NEW.status <> 'vetted' THEN
    NEW.proposed := NULL;
  ELSIF`;
const KEEPS_WISH = `IF NEW.status = 'vetted' AND`;

/**
 * A partner that is vetted no longer may look after people still: where its letters go, and that it need not keep away, is said by two.
 * While a wish waits, `checked_by` is who wished it and has vetted nothing: the two end together.
 */
export class OnceVetted1781600100000 implements MigrationInterface {
  readonly name = 'OnceVetted1781600100000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE partner ADD was_vetted boolean NOT NULL DEFAULT false;
${inFunction('refuse_trust_alone', DROPS_WISH, KEEPS_WISH)}
UPDATE partner SET was_vetted = true WHERE status <> 'invited' OR partner_id IN (SELECT partner_id FROM offer);
CREATE FUNCTION refuse_readmitting_alone() RETURNS trigger LANGUAGE plpgsql SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  NEW.was_vetted := OLD.was_vetted OR 'vetted' IN (OLD.status, NEW.status);
  IF OLD.status = 'vetted' AND NEW.status = 'vetted' THEN RETURN NEW; END IF;
  IF (OLD.was_vetted OR OLD.status = 'vetted') AND NOT acts_for_the_system() AND current_user = 'reintegration_partner_app' AND (
    OLD.status = 'suspended' AND NEW.status = 'invited' OR NEW.status = 'vetted' AND OLD.proposed IS NOT NULL
    OR (OLD.checked_by <> own_account() AND OLD.proposed IS NOT NULL AND NEW.proposed IS NULL) IS NOT TRUE AND (
      NEW.contact_email <> coalesce(OLD.contact_email, '') OR NEW.contact_phone <> coalesce(OLD.contact_phone, '')
      OR NEW.has_account <> OLD.has_account OR NOT NEW.conflicts @> OLD.conflicts)
  ) THEN
    RAISE EXCEPTION 'trust in partner % was widened by one', NEW.partner_id USING ERRCODE = 'check_violation', CONSTRAINT = 'partner_changed_by_two';
  END IF;
  -- Whoever else writes takes a first word back, but no wish: what is left of it unaltered stays its author's.
  IF NEW.checked_by IS NULL AND NEW.status = OLD.status AND OLD.proposed || NEW.proposed = OLD.proposed THEN
    NEW.checked_by := OLD.checked_by;
    NEW.checked_person := OLD.checked_person;
  ELSIF NEW.checked_by IS NULL OR OLD.proposed IS NOT NULL AND NEW.proposed IS NULL THEN
    NEW.proposed := NULL;
    NEW.checked_by := NULL;
    NEW.checked_person := NULL;
  END IF;
  RETURN NEW;
END $$;
-- By its name after the triggers that take a first word or a wish back.
CREATE TRIGGER partner_without_vetting BEFORE UPDATE ON partner FOR EACH ROW EXECUTE FUNCTION refuse_readmitting_alone();`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
DROP FUNCTION refuse_readmitting_alone CASCADE;
${inFunction('refuse_trust_alone', KEEPS_WISH, DROPS_WISH)}
ALTER TABLE partner DROP was_vetted;
UPDATE partner SET proposed = NULL, checked_by = NULL, checked_person = NULL WHERE status <> 'vetted' AND proposed IS NOT NULL;`);
  }
}
