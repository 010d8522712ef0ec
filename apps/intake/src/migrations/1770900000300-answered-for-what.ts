import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { textIn } from './sql-text.js';

/** As in `made-for-place.ts`. */
const OF_A_COUNTRY = [
  ...['EV-01', 'EV-02', 'EV-03', 'EV-04', 'EV-05', 'EV-06', 'EV-12', 'EV-18'],
  ...['EV-20', 'EV-22', 'EV-23', 'EV-24', 'EV-26', 'EV-28', 'EV-31', 'EV-34'],
];
const OF_A_REGION = ['EV-01', 'EV-02', 'EV-04', 'EV-06', 'EV-20', 'EV-22'];

const SETTINGS = 'LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

const FUNCTIONS = `
-- Whether a paper was made for where the return led when the finding was filed, and for where it leads now: the next file may lead to either.
-- Which region lies in which is not known here, so any other is another place.
CREATE FUNCTION is_for_place_of(paper evidence, finding evidence) RETURNS boolean ${SETTINGS} AS $$
BEGIN
  RETURN NOT EXISTS (
    SELECT FROM public.planned_return p
      JOIN public.return_revision v ON v.return_id = p.return_id AND v.revision IN (finding.revision, p.revision)
     CROSS JOIN LATERAL public.place_at(p.return_id, v.revision) led
     CROSS JOIN LATERAL public.place_at(p.return_id, paper.revision) made
     WHERE p.return_id = paper.return_id
       AND (paper.kind IN (${textIn(OF_A_COUNTRY)}) OR paper.kind = 'EV-09' AND v.facts ->> 'responsibleStateTransfer' = 'yes')
       AND (made.country <> led.country OR paper.kind IN (${textIn(OF_A_REGION)}) AND made.region <> led.region));
END $$;

-- Whether a paper was on file before the finding, and is the later one only by a date that had not come when it was filed.
CREATE FUNCTION is_dated_past(paper evidence, finding evidence) RETURNS boolean ${SETTINGS} AS $$
BEGIN
  RETURN paper.revision < finding.revision AND EXISTS (
    SELECT FROM public.return_revision v CROSS JOIN LATERAL (SELECT (v.recorded_at AT TIME ZONE 'UTC')::date) filed (day)
     WHERE v.return_id = paper.return_id AND v.revision = paper.revision AND paper.valid_from > filed.day AND finding.valid_from >= filed.day);
END $$;
REVOKE ALL ON FUNCTION is_for_place_of, is_dated_past FROM PUBLIC;`;

const EACH_PERSON = 'ARRAY[NULL::uuid])) w (person)';
const CONCERNS = 'AND (public.persons_concerned(n) IS NULL';

/** What stood in `open_questions`, and what stands there now. */
const CHANGES = [
  [EACH_PERSON, `${EACH_PERSON}\n           LEFT JOIN LATERAL unnest(e.safeguards) named (safeguard) ON true`],
  [
    CONCERNS,
    `AND (named.safeguard IS NULL OR named.safeguard = ANY (n.safeguards))
                               AND public.is_for_place_of(n, e) AND NOT public.is_dated_past(n, e)
                               ${CONCERNS}`,
  ],
] as const;

/**
 * A finding halted no other file of the person once any later paper of its kind was there: one for another country, a senior note on other
 * safeguards, or one that had been dated ahead.
 */
export class AnsweredForWhat1770900000300 implements MigrationInterface {
  readonly name = 'AnsweredForWhat1770900000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${FUNCTIONS}
${CHANGES.map(([before, now]) => inFunction('open_questions', before, now)).join('')}

-- What was let through before is looked at now; namesakes too, who are linked only while a question is open.
SELECT hold_for_earlier_files(ARRAY(SELECT DISTINCT e.return_id FROM evidence e WHERE e.outcome = 'adverse' ORDER BY 1));`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([before, now]) => inFunction('open_questions', now, before)).join('')}
DROP FUNCTION is_dated_past, is_for_place_of;`);
  }
}
