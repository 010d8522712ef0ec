import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const REDUCES = "IF left_of_case = 'codes' THEN";
const FORGETS = `DELETE FROM public.case_bar WHERE case_ref = ANY (refs);
  ${REDUCES}`;

/** A partner that was kept from a case went on hearing of its alerts, and could learn from them when she travels (domain reference 8.4). */
export class BarredPartners1770600000510 implements MigrationInterface {
  readonly name = 'BarredPartners1770600000510';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE TABLE case_bar (
  case_ref uuid PRIMARY KEY,
  organisations text[] NOT NULL,
  said_at timestamptz NOT NULL
);
ALTER TABLE case_bar ENABLE ROW LEVEL SECURITY;
CREATE POLICY case_bar_own ON case_bar USING ((SELECT acts_for_the_system()));
GRANT SELECT, INSERT, UPDATE ON case_bar TO notification_app;

CREATE FUNCTION refuse_barred_audience() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  IF EXISTS (SELECT FROM public.case_bar b, jsonb_to_recordset(NEW.audience) AS e (role text, organisation text)
              WHERE b.case_ref = NEW.case_ref AND e.organisation = ANY (b.organisations)
                AND e.role IN ('partner-coordinator', 'partner-caseworker', 'leg-contact')) THEN
    RAISE EXCEPTION 'The alert is addressed to a partner that is kept from its case'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'alert_not_for_barred';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_barred_audience FROM PUBLIC;
-- A closed alert goes on naming the partner, and others are still taken out of its audience.
CREATE TRIGGER alert_not_for_barred BEFORE INSERT OR UPDATE OF audience ON alert
  FOR EACH ROW WHEN (NEW.case_ref IS NOT NULL AND NEW.state <> 'closed') EXECUTE FUNCTION refuse_barred_audience();
${inFunction('reduce_alerts', REDUCES, FORGETS)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('reduce_alerts', FORGETS, REDUCES)}
DROP TRIGGER alert_not_for_barred ON alert;
DROP FUNCTION refuse_barred_audience;
DROP TABLE case_bar;`);
  }
}
