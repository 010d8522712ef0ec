import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * What changed about a partner did not reach what was under way: links worked from a mailbox that was given up, nobody could answer for a
 * partner that had lost its accounts, and an older proposal wiped out a conflict declared since. And a counter-offer promised whatever its
 * partner was asked for later.
 */
export class PartnerChanges1769900000300 implements MigrationInterface {
  readonly name = 'PartnerChanges1769900000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE offer_note ADD COLUMN services text[];
UPDATE offer_note n SET services = o.services FROM offer o WHERE o.offer_id = n.offer_id AND o.offered_at <= n.asked_at;

CREATE FUNCTION drop_overtaken_wishes() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.proposed := nullif(NEW.proposed - ARRAY(
    SELECT wish FROM jsonb_object_keys(OLD.proposed) wish, lower(regexp_replace(wish, '([A-Z])', '_\\1', 'g')) field
     WHERE to_jsonb(NEW) -> field IS DISTINCT FROM to_jsonb(OLD) -> field), '{}');
  RETURN NEW;
END $$;
-- By its name after the triggers that look at who changes what.
CREATE TRIGGER partner_wishes_overtaken BEFORE UPDATE ON partner FOR EACH ROW WHEN (OLD.proposed IS NOT NULL) EXECUTE FUNCTION drop_overtaken_wishes();

CREATE FUNCTION follow_partner() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  IF NEW.contact_email IS DISTINCT FROM OLD.contact_email THEN
    UPDATE public.letter l SET expires_at = l.offered_at FROM public.offer o WHERE o.offer_id = l.offer_id AND o.partner_id = NEW.partner_id;
    DELETE FROM public.capacity_question q WHERE q.partner_id = NEW.partner_id;
  END IF;
  IF NEW.has_account <> OLD.has_account THEN
    UPDATE public.offer o SET by_liaison = NOT NEW.has_account WHERE o.partner_id = NEW.partner_id AND o.state IN ('open', 'silent', 'confirmed');
    UPDATE public.arrival a SET by_liaison = NOT NEW.has_account WHERE a.partner_id = NEW.partner_id;
    UPDATE public.follow_up f SET by_liaison = NOT NEW.has_account WHERE f.partner_id = NEW.partner_id AND f.state <> 'recorded';
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION follow_partner FROM PUBLIC;
CREATE TRIGGER partner_reached_otherwise AFTER UPDATE OF contact_email, has_account ON partner FOR EACH ROW EXECUTE FUNCTION follow_partner();`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION follow_partner, drop_overtaken_wishes CASCADE; ALTER TABLE offer_note DROP COLUMN services');
  }
}
