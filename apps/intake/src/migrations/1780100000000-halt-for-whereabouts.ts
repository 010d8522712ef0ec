import type { MigrationInterface, QueryRunner } from 'typeorm';
import { reshaped, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

/** Where an act is named, only the others are halted, and of them who has not left. */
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
  expected_at timestamptz;
BEGIN
  -- She was met where no departure on record had taken her.
  RETURN QUERY SELECT public.hold_for_danger(of_return, e.version) FROM public.arrival_event e
    WHERE e.return_id = of_return AND (e.detail @> '{"cause": "met-unawaited"}'
       OR (e.kind = 'confirmed' OR e.detail @> '{"cause": "handover-refused"}') AND (e.at >= gone.departed_at) IS NOT TRUE);
  RETURN QUERY SELECT public.hold_for_danger(of_return, NULL, s.act_id) FROM public.stop s
    WHERE s.return_id = of_return AND s.cause = 'person-missing'
      AND NOT EXISTS (SELECT FROM public.stop_end e WHERE e.stop_id = s.stop_id AND NOT public.is_retracted(of_return, e.act_id));
  IF gone.departure_id IS NULL THEN RETURN; END IF;
  RETURN QUERY SELECT public.hold_for_danger(of_return, NULL, c.act_id) FROM public.closing c
    WHERE c.return_id = of_return AND c.reason = 'death' AND NOT public.is_retracted(of_return, c.act_id);
  IF EXISTS (SELECT FROM public.arrival_event e WHERE e.return_id = of_return AND e.kind = 'confirmed' AND e.at >= gone.departed_at) THEN
    RETURN;
  END IF;
  expected_at := least(gone.departed_at + interval '72 hours', coalesce(
    (SELECT e.scheduled_arrival_at FROM public.departure_event e JOIN public.act a USING (return_id, act_id)
      WHERE e.return_id = of_return AND e.departure_id = gone.departure_id AND e.kind = 'diverted'
        AND NOT public.is_retracted(of_return, e.act_id) ORDER BY e.at DESC, a.recorded_at DESC LIMIT 1),
    gone.scheduled_arrival_at, gone.departed_at));
  -- Each word that she is not there is a ground. Silence (T-10) is one, also where no partner awaits her and nobody tells of it.
  RETURN QUERY SELECT public.hold_for_danger(of_return, ground.version, gone.act_id) FROM (
    SELECT CASE WHEN e.detail ->> 'cause' <> 'no-answer' THEN e.version END FROM public.arrival_event e
     WHERE e.return_id = of_return AND e.kind = 'missed' AND e.at >= gone.departed_at AND e.detail ->> 'cause' <> 'met-unawaited'
    UNION SELECT NULL WHERE expected_at + interval '12 hours' <= public.guard_now()) ground (version);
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
    await db.query(`SELECT hold_for_whereabouts(return_id)
      FROM (SELECT return_id FROM departure UNION SELECT return_id FROM stop WHERE cause = 'person-missing') known`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION hold_after_news, hold_for_whereabouts CASCADE');
    await db.query(reshaped('hold_for_danger', undone(FOR_AN_ACT)) + GRANT);
  }
}
