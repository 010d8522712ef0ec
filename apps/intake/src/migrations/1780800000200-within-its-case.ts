import type { MigrationInterface, QueryRunner } from 'typeorm';

const OWN = 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

const TIES = [
  ['stop_end', 'stop', 'stop_id'],
  ['consent', 'person', 'person_ref'],
  ['recheck', 'person', 'person_ref'],
  ['erasure', 'person', 'person_ref'],
] as const;

const KEYS = `
CREATE UNIQUE INDEX stop_in_case ON stop (stop_id, return_id);
-- In place of the former: a registration writes no further index.
DROP INDEX person_of_return;
CREATE UNIQUE INDEX person_of_return ON person (return_id, person_ref);
${TIES.map(
  ([table, parent, key]) =>
    `ALTER TABLE ${table} ADD CONSTRAINT ${table}_same_case FOREIGN KEY (return_id, ${key}) REFERENCES ${parent} (return_id, ${key}) NOT VALID;`,
).join('\n')}`;

/** A journey stays with who planned it, also when a case on it is handed over. */
const JOURNEYS = `
CREATE FUNCTION is_journey_of_others(of_journey uuid) RETURNS boolean ${OWN} AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.journey j WHERE j.journey_id = of_journey AND j.organisation IS DISTINCT FROM current_setting('app.organisation', true));
END $$;
REVOKE ALL ON FUNCTION is_journey_of_others FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_journey_of_others TO intake_acts;
CREATE POLICY journey_not_of_others ON journey AS RESTRICTIVE FOR INSERT TO intake_acts WITH CHECK (NOT is_journey_of_others(journey_id));
CREATE POLICY journey_return_not_of_others ON journey_return AS RESTRICTIVE FOR INSERT TO intake_acts WITH CHECK (NOT is_journey_of_others(journey_id));`;

/** A row of one case could end the stop, or speak for a person, of another; a case could change authority without `hand_over_case`. */
export class WithinItsCase1780800000200 implements MigrationInterface {
  readonly name = 'WithinItsCase1780800000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${KEYS}${JOURNEYS}
REVOKE UPDATE (organisation) ON planned_return FROM intake_acts;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
GRANT UPDATE (organisation) ON planned_return TO intake_acts;
DROP FUNCTION is_journey_of_others CASCADE;
${TIES.map(([table]) => `ALTER TABLE ${table} DROP CONSTRAINT ${table}_same_case;`).join('\n')}
DROP INDEX stop_in_case, person_of_return;
CREATE INDEX person_of_return ON person (return_id);`);
  }
}
