import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, reshaped, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const PLPGSQL = 'LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

/** These two move from `journey_obstacles` to `passenger_obstacles` as they are. */
const VARIABLES = `
  v public.return_revision;
  transit text[];`;
const WAY_AND_LOOKS = `
  SELECT x.* INTO v FROM public.return_revision x JOIN public.planned_return p USING (return_id, revision) WHERE x.return_id = of_return;
  transit := ARRAY(SELECT jsonb_array_elements_text(
    CASE WHEN jsonb_typeof(v.facts -> 'transitCountries') = 'array' THEN v.facts -> 'transitCountries' ELSE '[]' END));
  IF NOT coalesce(
       cardinality(j.countries) > 1 AND j.countries[cardinality(j.countries)] = v.destination_country
       AND (v.destination_region IS NULL OR j.region IS NOT DISTINCT FROM v.destination_region) AND coalesce(j.region, '') <> ALL ('{RS-KM,RS-25,RS-26,RS-27,RS-28,RS-29}')
       AND j.countries[2:cardinality(j.countries) - 1] <@ (transit || j.countries[1] || v.destination_country), false) THEN
    obstacles := obstacles || 'way-not-reviewed'::text;
  END IF;
  -- Support is confirmed for arrival on every day of the window and for no other (G-06).
  IF NOT coalesce(j.first_day >= v.window_earliest AND j.last_day <= v.window_latest, false) THEN
    obstacles := obstacles || 'journey-outside-window'::text;
  END IF;
  IF j.departs_at > departed_at THEN obstacles := obstacles || public.recheck_obstacles(of_return, j.departs_at); END IF;
  IF public.objection_window_end(of_return) > j.departs_at THEN obstacles := obstacles || 'G-12'::text; END IF;
  -- Whether the last of these looks holds is asked by recheck_obstacles().
  IF EXISTS (
    SELECT FROM (SELECT n.person_ref FROM public.person n WHERE n.return_id = of_return AND n.left_at IS NULL) who, (SELECT 'papers-and-plan' UNION SELECT 'fitness' WHERE public.is_fit_for_one_journey(of_return) UNION SELECT 'escort-to-arrival-point' FROM public.support_confirmation s
              WHERE s.return_id = of_return AND s.status = 'standing' AND 'escort-to-arrival-point' = ANY (s.authority_conditions)) k (kind)
     WHERE NOT EXISTS (SELECT FROM public.recheck c
                        WHERE c.return_id = of_return AND c.kind = k.kind AND (c.person_ref IS NULL OR c.person_ref = who.person_ref)
                          AND c.checked_at > coalesce(j.unchanged_since, j.recorded_at) AND c.checked_at <= departed_at AND NOT public.is_retracted(of_return, c.act_id))) THEN
    obstacles := obstacles || 'G-11'::text;
  END IF;`;

const FUNCTIONS = `
CREATE FUNCTION is_unnamed_to_partner(of_return uuid) RETURNS boolean ${PLPGSQL} AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.planned_return p JOIN public.return_revision v USING (return_id, revision) JOIN public.person n USING (return_id)
                  WHERE p.return_id = of_return AND v.facts ->> 'shareWithPartner' = 'yes' AND n.role = 'principal' AND n.left_at IS NULL
                    AND NOT public.consent_stands(of_return, n.person_ref, 'CN-02'));
END $$;
CREATE FUNCTION passenger_obstacles(of_return uuid, j journey, departed_at timestamptz) RETURNS text[] ${PLPGSQL} AS $$
DECLARE${VARIABLES}
  obstacles text[] := '{}';
BEGIN${WAY_AND_LOOKS}
  IF public.is_unnamed_to_partner(of_return) THEN obstacles := obstacles || 'not-named-to-partner'::text; END IF;
  RETURN obstacles;
END $$;
REVOKE ALL ON FUNCTION is_unnamed_to_partner, passenger_obstacles FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_unnamed_to_partner TO intake_acts;`;

const MAY_BOARD: Change[] = [
  ['(of_return uuid, ', '(of_return uuid, j journey, '],
  [
    'is_cleared_afterwards(of_return, departed_at);',
    `is_cleared_afterwards(of_return, departed_at)
    AND public.passenger_obstacles(of_return, j, departed_at) = '{}' AND public.names_everybody(of_return) AND NOT public.leaves_child_of_former_family(of_return)
    AND (SELECT public.signature_obstacles(of_return, a.decision_revision, a.attempt) = '{}' FROM public.approval a
          WHERE a.return_id = of_return ORDER BY a.seq DESC LIMIT 1) IS TRUE;`,
  ],
];

const ON_THIS_JOURNEY: Change = ['may_board(other.return_id, departed_at)', 'may_board(other.return_id, j, departed_at)'];
const CHANGES = Object.entries<Change[]>({
  is_cleared_for: [ON_THIS_JOURNEY],
  waits_for_family: [ON_THIS_JOURNEY],
  journey_obstacles: [
    ON_THIS_JOURNEY,
    [
      WAY_AND_LOOKS,
      `
  obstacles := public.passenger_obstacles(of_return, j, departed_at);
  IF departed_at < j.departs_at - interval '12 hours' OR departed_at >= j.arrives_at THEN obstacles := obstacles || 'not-the-journey-planned'::text; END IF;`,
    ],
    [`j public.journey;${VARIABLES}`, 'j public.journey;'],
  ],
  // T-10 counts from it.
  refuse_other_journey: [
    [
      'RETURN NEW;',
      `NEW.scheduled_arrival_at := (SELECT j.arrives_at FROM public.journey j WHERE j.journey_id = NEW.journey_id ORDER BY j.version DESC LIMIT 1);
  RETURN NEW;`,
    ],
  ],
});

/**
 * The guard asks of a relative what it will ask at her own departure, or it lets the mother through and keeps the child (G-14).
 * Like the service, it also holds a departure to the hours of its journey and to CN-02.
 */
export class RelativesJudgedAlike1781800000000 implements MigrationInterface {
  readonly name = 'RelativesJudgedAlike1781800000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(FUNCTIONS + reshaped('may_board', MAY_BOARD));
    for (const [name, changes] of CHANGES) await db.query(changed(name, changes));
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, changes] of CHANGES) await db.query(changed(name, undone(changes)));
    await db.query(`${reshaped('may_board', undone(MAY_BOARD))}
DROP FUNCTION is_unnamed_to_partner, passenger_obstacles;`);
  }
}
