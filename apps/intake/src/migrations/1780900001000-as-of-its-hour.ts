import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, reshaped, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const OWN = 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';
/** An hour is typed to the minute. */
const THEN = `departed_at + interval '1 minute'`;

const ACCEPTED = `
ALTER TABLE support_confirmation ADD hour_heard_at timestamptz;
COMMENT ON COLUMN support_confirmation.hour_heard_at IS 'Since when accepted_arrival_at is known here; null for what was accepted before this was kept';
CREATE FUNCTION stamp_accepted_hour() RETURNS trigger ${OWN} AS $$
BEGIN
  IF NEW.accepted_arrival_at IS DISTINCT FROM OLD.accepted_arrival_at THEN NEW.hour_heard_at := public.guard_now(); END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER support_confirmation_hour_heard BEFORE INSERT OR UPDATE OF accepted_arrival_at ON support_confirmation
  FOR EACH ROW WHEN (NEW.accepted_arrival_at IS NOT NULL) EXECUTE FUNCTION stamp_accepted_hour();`;

const AFTERWARDS = `
CREATE FUNCTION journeys_at(of_return uuid, at timestamptz) RETURNS uuid[] ${OWN} AS $$
BEGIN
  RETURN ARRAY(SELECT j.journey_id FROM public.journey_return r JOIN public.journey j USING (journey_id, version)
                WHERE r.return_id = of_return AND NOT j.cancelled
                  AND j.version = (SELECT max(n.version) FROM public.journey n WHERE n.journey_id = j.journey_id AND n.recorded_at <= at));
END $$;

CREATE FUNCTION is_parent_named_since(of_return uuid, since timestamptz) RETURNS boolean ${OWN} AS $$
BEGIN
  RETURN public.has_parent_elsewhere(of_return) AND public.named_parent(of_return) IS DISTINCT FROM (
    SELECT s.parent_case_ref FROM public.family_separation s
     WHERE s.return_id = of_return AND s.parent_case_ref IS NOT NULL AND s.decided_at <= since
       AND NOT EXISTS (SELECT FROM public.act a WHERE a.return_id = of_return AND a.retracts = s.act_id AND a.recorded_at <= since)
     ORDER BY s.decided_at DESC, s.family_separation_id DESC LIMIT 1);
END $$;

-- A relative who stood in the way at that hour, and does no more.
CREATE FUNCTION is_let_go_afterwards(of_return uuid, other uuid, departed_at timestamptz) RETURNS boolean ${OWN} AS $$
DECLARE
  since CONSTANT timestamptz := ${THEN};
  hers CONSTANT uuid[] := public.journeys_at(of_return, since);
  was_booked CONSTANT boolean := public.journeys_at(other, since) && hers;
  gone CONSTANT public.departure := public.live_departure(other);
  is_gone_since boolean;
BEGIN
  -- Those on one journey are recorded one by one, each with an hour of their own.
  IF gone.departed_at <= since OR gone.journey_id = ANY (hers) THEN RETURN false; END IF;
  is_gone_since := gone.departure_id IS NOT NULL OR EXISTS (
    SELECT FROM public.closing c WHERE c.return_id = other AND c.recorded_at > since AND NOT public.is_retracted(other, c.act_id));
  IF NOT public.was_separated_from(of_return, other, departed_at) THEN
    -- The second is G-14 too, but the service sees no relative whose case another authority has.
    RETURN is_gone_since OR NOT was_booked AND NOT public.has_left_family(other) AND public.is_separated_from(of_return, other);
  END IF;
  -- No separation answers child-stays or child-left-behind.
  IF (public.current_review(other)).child IS FALSE AND NOT public.has_parent_elsewhere(other) THEN RETURN false; END IF;
  IF was_booked THEN
    RETURN is_gone_since OR NOT public.journeys_at(other, 'infinity') && hers OR public.is_parent_named_since(other, since);
  END IF;
  RETURN is_gone_since AND (public.current_review(of_return)).safeguards -> 'na' ? 'SG-27'
     AND (public.is_reviewed_as_adult(of_return) OR public.has_adult_along(of_return));
END $$;

-- What opens the way without a re-confirmation, which voids the last looks by itself. By when it was recorded, whatever hour it names.
CREATE FUNCTION is_cleared_afterwards(of_return uuid, departed_at timestamptz) RETURNS boolean ${OWN} AS $$
DECLARE
  since CONSTANT timestamptz := ${THEN};
BEGIN
  IF since > public.guard_now() THEN RETURN false; END IF;
  RETURN public.is_parent_named_since(of_return, since)
    OR EXISTS (SELECT FROM unnest(public.family_of(of_return)) other WHERE public.is_let_go_afterwards(of_return, other, departed_at))
    OR EXISTS (SELECT FROM public.support_confirmation c WHERE c.return_id = of_return AND CASE
                 WHEN c.status = 'standing' THEN c.lead AND c.hour_heard_at > since
                 ELSE c.ended_at > since AND (c.lead AND c.conditional OR c.authority_conditions <> '{}') END)
    OR EXISTS (SELECT FROM public.act a WHERE a.return_id = of_return AND a.recorded_at > since AND (
                 a.kind = 'revise'
                 OR EXISTS (SELECT FROM public.evidence e WHERE e.return_id = of_return AND e.act_id = a.act_id AND e.kind = 'EV-12')
                 OR EXISTS (SELECT FROM public.consent c WHERE c.return_id = of_return AND c.act_id = a.act_id AND c.code = 'CN-02' AND c.given
                               AND NOT public.travels_along(c.person_ref))));
END $$;`;

const NEW_FUNCTIONS =
  'stamp_accepted_hour, journeys_at, is_parent_named_since, is_let_go_afterwards, is_cleared_afterwards, is_separated_from';

const SEPARATED: Change = ['is_separated_from(of_return, other.return_id)', 'was_separated_from(of_return, other.return_id, departed_at)'];
const OF_THE_PARTY: readonly Change[] = [
  [
    'at timestamp with time zone)',
    `at timestamp with time zone, departed_at timestamp with time zone DEFAULT 'infinity'::timestamp with time zone)`,
  ],
  SEPARATED,
];
const CHANGES: readonly (readonly [string, Change])[] = [
  ['journey_obstacles', SEPARATED],
  ['waits_for_family', SEPARATED],
  ['refuse_uncleared_departure', ['party_obstacles(NEW.return_id, at)', 'party_obstacles(NEW.return_id, at, NEW.departed_at)']],
  [
    'journey_obstacles',
    [
      'RETURN obstacles;',
      `IF public.is_cleared_afterwards(of_return, departed_at) THEN obstacles := obstacles || 'cleared-afterwards'::text; END IF;
  RETURN obstacles;`,
    ],
  ],
  [
    'may_board',
    [
      ', false);',
      `, false)
    AND cardinality(public.journeys_at(of_return, 'infinity')) < 2 AND NOT public.is_cleared_afterwards(of_return, departed_at);`,
    ],
  ],
];

const AT_AN_HOUR: readonly Change[] = [
  ['(of_return uuid, other uuid)', '(of_return uuid, other uuid, departed_at timestamp with time zone)'],
  ['AND s.separates', `AND s.separates AND s.decided_at <= ${THEN}`],
  ['stays.at > s.decided_at', `stays.at > s.decided_at AND stays.at <= ${THEN}`],
  [
    'public.is_retracted(other, stays.act_id)',
    `EXISTS (SELECT FROM public.act a WHERE a.return_id = other AND a.retracts = stays.act_id AND a.recorded_at <= ${THEN})`,
  ],
];
const BY_NOW = `
CREATE FUNCTION is_separated_from(of_return uuid, other uuid) RETURNS boolean ${OWN} AS $$
BEGIN
  RETURN public.was_separated_from(of_return, other, 'infinity');
END $$;`;

/** What a departure relies on was there at its hour; and a relative with two journeys is cleared for neither. */
export class AsOfItsHour1780900001000 implements MigrationInterface {
  readonly name = 'AsOfItsHour1780900001000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`ALTER FUNCTION is_separated_from RENAME TO was_separated_from; ${reshaped('was_separated_from', AT_AN_HOUR)}`);
    await db.query(`${BY_NOW} ${ACCEPTED} ${AFTERWARDS} ${reshaped('party_obstacles', OF_THE_PARTY)}
REVOKE ALL ON FUNCTION ${NEW_FUNCTIONS} FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_cleared_afterwards, is_separated_from, was_separated_from TO intake_acts;`);
    for (const [name, change] of CHANGES) await db.query(changed(name, [change]));
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, change] of CHANGES) await db.query(changed(name, undone([change])));
    await db.query(`
${reshaped('party_obstacles', undone(OF_THE_PARTY))}
DROP TRIGGER support_confirmation_hour_heard ON support_confirmation;
DROP FUNCTION ${NEW_FUNCTIONS};
ALTER TABLE support_confirmation DROP hour_heard_at;
${reshaped('was_separated_from', undone(AT_AN_HOUR))}
ALTER FUNCTION was_separated_from RENAME TO is_separated_from;
GRANT EXECUTE ON FUNCTION is_separated_from TO intake_acts;`);
  }
}
