import type { MigrationInterface, QueryRunner } from 'typeorm';

const guarded = (table: string): string => `
CREATE TRIGGER ${table}_no_teller_of_erased BEFORE INSERT OR UPDATE OF recorded_for ON ${table} FOR EACH ROW
  WHEN (NEW.recorded_for IS NOT NULL) EXECUTE FUNCTION forget_teller();
UPDATE ${table} r SET recorded_for = NULL FROM erased_case e WHERE e.case_ref = r.case_ref AND r.recorded_for IS NOT NULL;`;

/** Who told of her, and under which number, leads to where she lives. A case is reduced once, and a report may come after that. */
export class NoTellerOfErased1780500000200 implements MigrationInterface {
  readonly name = 'NoTellerOfErased1780500000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION forget_teller() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  IF EXISTS (SELECT FROM public.erased_case e WHERE e.case_ref = NEW.case_ref) THEN NEW.recorded_for := NULL; END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION forget_teller FROM PUBLIC;
${['arrival', 'follow_up', 'concern'].map(guarded).join('')}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION forget_teller CASCADE');
  }
}
