import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const REGISTERED = 'o.registered_at < s.decided_at';
const JOINED = 'coalesce(o.joined_at, o.registered_at) < s.decided_at';

/** A return may come into a family after its registration; a separation decided before that is not about it (G-14). */
export class FamilyTiedLater1769900000600 implements MigrationInterface {
  readonly name = 'FamilyTiedLater1769900000600';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE planned_return ADD joined_at timestamptz;
CREATE FUNCTION stamp_joining() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  NEW.joined_at := public.guard_now();
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION stamp_joining FROM PUBLIC;
CREATE TRIGGER planned_return_joins BEFORE UPDATE OF party_id ON planned_return FOR EACH ROW
  WHEN (OLD.party_id IS DISTINCT FROM NEW.party_id) EXECUTE FUNCTION stamp_joining();
${inFunction('is_separated_from', REGISTERED, JOINED)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('is_separated_from', JOINED, REGISTERED)}
DROP FUNCTION stamp_joining CASCADE;
ALTER TABLE planned_return DROP joined_at;`);
  }
}
