import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A shelter's premises are edited in place: a promise of a bed, and the approval that rested on it, moved along unnoticed. */
export class Sites1770500000200 implements MigrationInterface {
  readonly name = 'Sites1770500000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE partner_place ADD site_id uuid NOT NULL DEFAULT gen_random_uuid();
COMMENT ON COLUMN partner_place.site_id IS 'Another one whenever people may be housed where they were not before. Random: it leaves the service, and a hash of a few districts is guessed';
ALTER TABLE confirmation ADD site_id uuid;
COMMENT ON COLUMN confirmation.site_id IS 'Of its place when it was given';
UPDATE confirmation k SET site_id = pl.site_id FROM partner_place pl WHERE pl.partner_place_id = k.partner_place_id;

-- Fewer districts are none that is new, and the second operator's word on a move ends no promise again. No district at all may be any.
CREATE FUNCTION renew_site() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.site_id := CASE WHEN NEW.country <> OLD.country OR NOT NEW.premises <@ OLD.premises OR (NEW.premises = '{}' AND OLD.premises <> '{}')
    THEN gen_random_uuid() ELSE OLD.site_id END;
  RETURN NEW;
END $$;
CREATE TRIGGER partner_place_site BEFORE UPDATE ON partner_place FOR EACH ROW EXECUTE FUNCTION renew_site();`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
DROP FUNCTION renew_site CASCADE;
ALTER TABLE confirmation DROP site_id;
ALTER TABLE partner_place DROP site_id;`);
  }
}
