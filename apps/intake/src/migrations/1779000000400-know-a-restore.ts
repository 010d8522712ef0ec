import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A dump carries neither: another server has another identifier, and the same one numbers the table anew. */
const THIS_COPY = `concat((SELECT system_identifier FROM pg_control_system()), '/', 'public.planned_return'::regclass::oid)`;

const OWN = "(SELECT current_setting('app.organisation', true))";
const endedBy = (or: string): string => `
ALTER POLICY suspension_order_end_record ON suspension_order_end WITH CHECK (ended_by = (SELECT current_setting('app.user_id', true)) AND EXISTS (
  SELECT FROM suspension_order o WHERE o.suspension_order_id = suspension_order_end.suspension_order_id
     AND (o.ordered_organisation = ${OWN}${or}) AND app_has_role(o.ordered_role)));`;

const MOVES = 'UPDATE public.planned_return p';
/** The order is about an authority: with another, which was freed sooner or never had one, the case would be rid of it. */
const UNLESS_RESTORED = `IF EXISTS (SELECT FROM public.suspension_order o LEFT JOIN public.suspension_order_end e USING (suspension_order_id)
              WHERE o.ordered_organisation = 'system' AND o.organisation = ${OWN} AND e.ended_at IS NULL) THEN
    RAISE EXCEPTION 'Suspended after a restore' USING ERRCODE = 'check_violation', CONSTRAINT = 'hand_over_after_restore';
  END IF;
  ${MOVES}`;

/** After a restore, somebody who had been stopped since the backup was approved again, unless a monitor was told in time to suspend everything. */
export class KnowARestore1779000000400 implements MigrationInterface {
  readonly name = 'KnowARestore1779000000400';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE TABLE database_copy (mark text NOT NULL, only_row boolean CONSTRAINT database_copy_once PRIMARY KEY DEFAULT true CHECK (only_row));
COMMENT ON TABLE database_copy IS 'Where these rows lay when intake last started';
ALTER TABLE database_copy ENABLE ROW LEVEL SECURITY;
INSERT INTO database_copy VALUES (${THIS_COPY});

CREATE FUNCTION note_restore() RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  INSERT INTO public.database_copy AS c VALUES (${THIS_COPY})
    ON CONFLICT (only_row) DO UPDATE SET mark = excluded.mark WHERE c.mark <> excluded.mark;
  RETURN FOUND;
END $$;
REVOKE ALL ON FUNCTION note_restore FROM PUBLIC;
GRANT EXECUTE ON FUNCTION note_restore, known_authorities TO intake_worker;
${inFunction('hand_over_case', MOVES, UNLESS_RESTORED)}
${endedBy(` OR o.ordered_organisation = 'system' AND o.organisation <> ${OWN}`)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${endedBy('')}
${inFunction('hand_over_case', UNLESS_RESTORED, MOVES)}
REVOKE ALL ON FUNCTION known_authorities FROM intake_worker;
DROP FUNCTION note_restore;
DROP TABLE database_copy;`);
  }
}
