import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Name of the trigger, its table, and what else may open a question there. */
const OPENS_A_QUESTION = [
  ['revision_holds_namesakes', 'planned_return', 'UPDATE OF revision', 'OLD.revision > 0 AND OLD.revision <> NEW.revision'],
  ['evidence_retraction_holds_namesakes', 'evidence_retraction', 'INSERT', 'true'],
  ['retraction_holds_namesakes', 'act', 'INSERT', 'NEW.retracts IS NOT NULL'],
] as const;

/**
 * Where one of two files has no year of birth they are linked only once a question is open on one of them. One that opened by a fact, or
 * because its answer fell, linked nothing, and whoever was approved on the other file left.
 */
export class NamesakesAskedAgain1771000000400 implements MigrationInterface {
  readonly name = 'NamesakesAskedAgain1771000000400';

  async up(db: QueryRunner): Promise<void> {
    const triggers = OPENS_A_QUESTION.map(
      ([name, table, event, when]) =>
        `CREATE TRIGGER ${name} AFTER ${event} ON ${table} FOR EACH ROW WHEN (${when}) EXECUTE FUNCTION hold_free_namesakes();`,
    );
    await db.query(`
LOCK TABLE planned_return IN EXCLUSIVE MODE;
-- Acts on several such files at once would wait for each other in a ring, and be refused. Whom this passes over, a signature or the
-- departure finds, and the worker within a minute.
CREATE FUNCTION hold_free_namesakes() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  alike CONSTANT uuid[] := ARRAY(SELECT n.other FROM public.namesakes(ARRAY[NEW.return_id]) n);
BEGIN
  IF alike = '{}' THEN RETURN NULL; END IF;
  BEGIN
    PERFORM FROM public.planned_return p WHERE p.return_id = ANY (alike) FOR UPDATE NOWAIT;
  EXCEPTION WHEN lock_not_available THEN RETURN NULL;
  END;
  PERFORM public.hold_for_earlier_files(ARRAY[NEW.return_id]);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION hold_free_namesakes FROM PUBLIC;
${triggers.join('\n')}
-- Triggers fire by their names: before the one that asks whether the departure is cleared.
CREATE TRIGGER departure_a_holds BEFORE INSERT ON departure FOR EACH ROW WHEN (NOT NEW.outside) EXECUTE FUNCTION hold_before_signature();

-- What was let through before is looked at now.
SELECT hold_for_earlier_files(ARRAY(SELECT DISTINCT t.return_id FROM person_token t WHERE t.undated ORDER BY 1));`);
  }

  async down(db: QueryRunner): Promise<void> {
    const triggers = OPENS_A_QUESTION.map(([name, table]) => `DROP TRIGGER ${name} ON ${table};`);
    await db.query(`DROP TRIGGER departure_a_holds ON departure; ${triggers.join(' ')} DROP FUNCTION hold_free_namesakes;`);
  }
}
