import type { MigrationInterface, QueryRunner } from 'typeorm';

/** That a partner had met somebody who by the record never left halted nothing: the officer who said so could approve her anew. */
export class MetAgainstTheRecord1780100000000 implements MigrationInterface {
  readonly name = 'MetAgainstTheRecord1780100000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION hold_if_unawaited() RETURNS trigger
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  -- A confirmed arrival may have crossed the call-off on its way.
  IF NEW.kind = 'missed' OR (public.live_departure(NEW.return_id)).departure_id IS NULL THEN
    PERFORM public.hold_for_danger(NEW.return_id, NEW.version);
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION hold_if_unawaited FROM PUBLIC;
CREATE TRIGGER arrival_event_unawaited AFTER INSERT ON arrival_event FOR EACH ROW
  WHEN (NEW.kind = 'confirmed' OR NEW.detail @> '{"cause": "met-unawaited"}') EXECUTE FUNCTION hold_if_unawaited();`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`DROP TRIGGER arrival_event_unawaited ON arrival_event; DROP FUNCTION hold_if_unawaited;`);
  }
}
