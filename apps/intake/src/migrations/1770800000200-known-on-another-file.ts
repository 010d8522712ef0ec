import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { textIn } from './sql-text.js';

/** Besides those that were asked before: what was found, or is still running, and closes an absolute bar (domain reference 5.2). */
const BARS = {
  realRiskOfHarm: ['yes'],
  identificationStatus: ['indicators-noted', 'reasonable-grounds'],
  reflectionStatus: ['running'],
  asylumStatus: ['wishes-to-claim', 'protected'],
  appealStatus: ['time-limit-running'],
  returnDecision: ['suspended', 'annulled'],
  treatmentAccessible: ['no'],
  travelFitness: ['unfit'],
  bestInterestsOutcome: ['against-return'],
  isChild: ['yes'],
};
const BAR_ROWS = Object.entries(BARS).flatMap(([fact, values]) => values.map((value) => `(${textIn([fact, value])})`));

const VALUES = "JOIN (VALUES ('interimMeasure', 'yes'),";
const STATED = 'ON c.facts ->> m.fact = m.value';
const OBJECTIONS = 'UNION SELECT o.act_id FROM public.objection o';
const TRAVELLED = 'IF d.departure_id IS NOT NULL AND NOT refused';

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['open_questions', VALUES, `JOIN (VALUES ${BAR_ROWS.join(', ')}, ('interimMeasure', 'yes'),`],
  // That somebody is a child is a question only where another file says otherwise.
  ['open_questions', STATED, `${STATED} AND (m.fact <> 'isChild' OR public.is_adult_elsewhere(of_return))`],
  ['open_questions', OBJECTIONS, `UNION SELECT unnest(public.harm_reported(of_return))\n    ${OBJECTIONS}`],
  ['file_outcome', TRAVELLED, `${TRAVELLED} AND public.harm_reported(of_return) = '{}'`],
] as const;

const SETTINGS = 'LANGUAGE plpgsql VOLATILE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

/**
 * A wish for asylum, a real risk or that she is fifteen stayed behind on a withdrawn file, and a new one with other answers was approved
 * without a look. So was the second return of somebody who had been harmed after the first.
 */
export class KnownOnAnotherFile1770800000200 implements MigrationInterface {
  readonly name = 'KnownOnAnotherFile1770800000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION is_adult_elsewhere(of_return uuid) RETURNS boolean ${SETTINGS} AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.own_files(of_return) f JOIN public.planned_return p ON p.return_id = f.file_id
                   JOIN public.return_revision v USING (return_id, revision) WHERE v.facts ->> 'isChild' = 'no');
END $$;

-- One id for each report from the destination that she was not safe, or was never met. No later report answers that she was not safe.
CREATE FUNCTION harm_reported(of_return uuid) RETURNS uuid[] ${SETTINGS} AS $$
BEGIN
  RETURN ARRAY(
    SELECT md5(e.return_id || ' ' || e.version)::uuid FROM public.arrival_event e
     WHERE e.return_id = of_return
       AND (e.kind = 'concern' OR e.detail @> '{"condition": "concern"}' OR e.detail @> '{"adverse": true}'
            OR e.kind = 'missed' AND NOT EXISTS (SELECT FROM public.arrival_event c WHERE c.return_id = of_return AND c.kind = 'confirmed')));
END $$;
REVOKE ALL ON FUNCTION is_adult_elsewhere, harm_reported FROM PUBLIC;
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}

-- A report changes no state, as a rule, and may come when the next file is approved already.
CREATE TRIGGER arrival_event_holds_namesakes AFTER INSERT ON arrival_event FOR EACH ROW WHEN (NEW.kind <> 'follow-up-overdue')
  EXECUTE FUNCTION hold_namesakes();

-- What was let through before is looked at now.
SELECT hold_for_earlier_files(ARRAY(SELECT f.return_id FROM earlier_file f UNION SELECT f.earlier_id FROM earlier_file f ORDER BY 1));`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
DROP TRIGGER arrival_event_holds_namesakes ON arrival_event;
${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION is_adult_elsewhere, harm_reported;`);
  }
}
