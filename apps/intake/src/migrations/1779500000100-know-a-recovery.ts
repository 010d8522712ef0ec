import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const SERVER_AND_TABLE = `concat((SELECT system_identifier FROM pg_control_system()), '/', 'public.planned_return'::regclass::oid)`;
/** Of the log that is being written: the control file has it only after the next checkpoint. */
const TIMELINE = `'/' || left(pg_walfile_name(pg_current_wal_lsn()), 8)`;
const THIS_COPY = `${SERVER_AND_TABLE} || ${TIMELINE}`;
const IS_NOTED = `EXISTS (SELECT FROM public.database_copy d WHERE d.mark = ${THIS_COPY})`;
const NOTES: Change[] = [
  [SERVER_AND_TABLE, THIS_COPY],
  ['INSERT INTO', `IF ${IS_NOTED} THEN RETURN false; END IF; -- asked all the time, so without a lock\n  INSERT INTO`],
];

/**
 * A recovery to a point in time and a standby that takes over keep server and table, and brought back approvals that had been stopped.
 * Both begin a new timeline, perhaps under a running intake. Signatures do not wait until it notices, since they fall then; departures do.
 */
export class KnowARecovery1779500000100 implements MigrationInterface {
  readonly name = 'KnowARecovery1779500000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
LOCK TABLE planned_return IN EXCLUSIVE MODE;
-- Added to, not made anew: this may be the first start on a restored dump.
UPDATE database_copy SET mark = mark || ${TIMELINE};
${changed('note_restore', NOTES)}
CREATE FUNCTION refuse_departure_after_restore() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT ${IS_NOTED} THEN
    RAISE EXCEPTION 'The database may have lost a stop' USING ERRCODE = 'check_violation', CONSTRAINT = 'departure_after_restore';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_departure_after_restore FROM PUBLIC;
-- Triggers fire by their names: before the guard, which so sees the suspensions of a restore that is noted.
CREATE TRIGGER departure_a_after_restore BEFORE INSERT ON departure FOR EACH ROW WHEN (NOT NEW.outside) EXECUTE FUNCTION refuse_departure_after_restore();`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`DROP FUNCTION refuse_departure_after_restore CASCADE;
${changed('note_restore', undone(NOTES))}
UPDATE database_copy SET mark = regexp_replace(mark, ${TIMELINE} || '$', '');`);
  }
}
