import type { MigrationInterface, QueryRunner } from 'typeorm';
import { reshaped, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

/** With an act in the place of a partner's report: only the others are halted, and of them who has not left. */
const FOR_AN_ACT: Change[] = [
  ['of_version integer)', 'of_version integer, of_act uuid DEFAULT NULL::uuid)'],
  ['of_return, of_version))', 'of_return, of_version, of_act))'],
  [
    `p.state <> 'draft'`,
    `p.state <> 'draft'
       AND (of_act IS NULL OR p.return_id <> ALL (files) AND (public.live_departure(p.return_id)).departure_id IS NULL)`,
  ],
];

const GRANT = `GRANT EXECUTE ON FUNCTION hold_for_danger TO intake_projections;`;

/** Rows that can change what is known of where she is. */
const NEWS = Object.entries({
  arrival_event: `NEW.kind IN ('confirmed', 'missed')`,
  departure_event: `NEW.kind <> 'diverted'`,
  departure: 'NEW.outside',
  act: 'NEW.retracts IS NOT NULL',
  stop: `NEW.cause = 'person-missing'`,
  closing: `NEW.reason = 'death'`,
});

const HOLD = `
-- Judged by the record as it stands, in whatever order it came about; halts once for each ground, and answers whom.
CREATE FUNCTION hold_for_whereabouts(of_return uuid) RETURNS SETOF uuid
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  gone CONSTANT public.departure := public.live_departure(of_return);
BEGIN
  -- She was met where no departure on record had taken her.
  RETURN QUERY SELECT public.hold_for_danger(of_return, e.version) FROM public.arrival_event e
    WHERE e.return_id = of_return AND (e.detail @> '{"cause": "met-unawaited"}'
       OR (e.kind = 'confirmed' OR e.detail @> '{"cause": "handover-refused"}') AND (e.at >= gone.departed_at) IS NOT TRUE);
  IF gone.departure_id IS NULL THEN RETURN; END IF;
  -- She has left, and is overdue, missing or dead.
  RETURN QUERY SELECT public.hold_for_danger(of_return, NULL, ground.act_id) FROM (
    SELECT gone.act_id FROM public.arrival_event e WHERE e.return_id = of_return AND e.at >= gone.departed_at
      HAVING bool_or(e.kind = 'missed') AND NOT bool_or(e.kind = 'confirmed')
    UNION ALL SELECT s.act_id FROM public.stop s WHERE s.return_id = of_return AND s.cause = 'person-missing'
       AND NOT EXISTS (SELECT FROM public.stop_end e WHERE e.stop_id = s.stop_id AND NOT public.is_retracted(of_return, e.act_id))
    UNION ALL SELECT c.act_id FROM public.closing c
     WHERE c.return_id = of_return AND c.reason = 'death' AND NOT public.is_retracted(of_return, c.act_id)) ground (act_id);
END $$;

CREATE FUNCTION hold_after_news() RETURNS trigger
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM public.hold_for_whereabouts(NEW.return_id);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION hold_for_whereabouts, hold_after_news FROM PUBLIC;
GRANT EXECUTE ON FUNCTION hold_for_whereabouts TO intake_projections;`;

/**
 * Nobody was halted when a partner had met somebody who by the record never left, and a family went on leaving while who had gone
 * ahead was overdue, missing or dead (domain reference 3.4, Death).
 */
export class HaltForWhereabouts1780100000000 implements MigrationInterface {
  readonly name = 'HaltForWhereabouts1780100000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(reshaped('hold_for_danger', FOR_AN_ACT) + GRANT + HOLD);
    for (const [table, when] of NEWS)
      await db.query(
        `CREATE TRIGGER ${table}_whereabouts AFTER INSERT ON ${table} FOR EACH ROW WHEN (${when}) EXECUTE FUNCTION hold_after_news()`,
      );
    await db.query('SELECT hold_for_whereabouts(return_id) FROM departure GROUP BY return_id');
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION hold_after_news, hold_for_whereabouts CASCADE');
    await db.query(reshaped('hold_for_danger', undone(FOR_AN_ACT)) + GRANT);
  }
}
