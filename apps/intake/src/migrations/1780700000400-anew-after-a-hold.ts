import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const OWN = 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

const SHOWN_OUT = `
ALTER TABLE case_access ADD last_ended_at timestamptz;
COMMENT ON COLUMN case_access.last_ended_at IS 'Of one who was let in again: that revives no telling, and shortens no time that was promised since';
CREATE FUNCTION remember_end_of_access() RETURNS trigger ${OWN} AS $$
BEGIN
  NEW.last_ended_at := greatest(OLD.last_ended_at, OLD.ended_at);
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION remember_end_of_access FROM PUBLIC;
CREATE TRIGGER case_access_end_remembered BEFORE UPDATE ON case_access FOR EACH ROW EXECUTE FUNCTION remember_end_of_access();`;

const FUNCTIONS = `
-- Read from the act, whose clock is that of a look.
CREATE FUNCTION reconfirmed_at(of_return uuid) RETURNS timestamptz ${OWN} AS $$
BEGIN
  RETURN (SELECT max(t.recorded_at) FROM public.approval a JOIN public.act t USING (return_id, act_id)
           WHERE a.return_id = of_return AND a.kind = 'reconfirmed');
END $$;

-- Those of a telling for whom it still starts T-08. Nobody, where a hold took more than a day of that time, or its end: the letter of a
-- hold says that there is no time limit. No role that has passed to somebody else since.
CREATE FUNCTION still_told(n notified) RETURNS text[] ${OWN} AS $$
BEGIN
  IF (public.live_departure(n.return_id)).departure_id IS NOT NULL THEN RETURN n.told; END IF;
  -- Her time lasts as long as that of whoever was told last.
  IF EXISTS (
    SELECT FROM public.approval a JOIN public.approval_suspension s USING (return_id, approval_id)
      JOIN public.notified anybody USING (return_id, decision_revision, attempt)
     WHERE a.return_id = n.return_id AND a.decision_revision = n.decision_revision AND a.attempt = n.attempt
       AND anybody.understood AND NOT public.is_retracted(n.return_id, anybody.act_id)
       AND s.suspended_at >= greatest(n.told_at, anybody.told_at) AND s.suspended_at < anybody.last_day_ends_at
       AND least(s.suspended_at + interval '24 hours', anybody.last_day_ends_at) < (
             SELECT coalesce(min(t.recorded_at), public.guard_now()) FROM public.approval b JOIN public.act t USING (return_id, act_id)
              WHERE b.return_id = n.return_id AND b.seq > a.seq)) THEN
    RETURN '{}';
  END IF;
  RETURN ARRAY(
    SELECT party FROM unnest(n.told) party
     WHERE EXISTS (SELECT FROM public.case_access stays WHERE stays.return_id = n.return_id AND stays.role = party
                      AND greatest(stays.granted_at, stays.last_ended_at) <= n.told_at AND stays.ended_at IS NULL)
        OR NOT EXISTS (SELECT FROM public.case_access former JOIN public.case_access successor USING (return_id, role)
                        WHERE former.return_id = n.return_id AND former.role = party AND greatest(former.ended_at, former.last_ended_at) > n.told_at
                          AND successor.granted_at > greatest(n.told_at, former.granted_at)));
END $$;
REVOKE ALL ON FUNCTION reconfirmed_at, still_told FROM PUBLIC;
GRANT EXECUTE ON FUNCTION reconfirmed_at, still_told TO intake_acts;`;

const HOLDS = `c.outcome = 'holds'`;
const FILED_SINCE = 'filed.recorded_at > since)';
/** A look names no journey: it may have been at the one that she no longer takes. */
const OFF_A_JOURNEY = `${FILED_SINCE}
      OR EXISTS (SELECT FROM public.journey_return r JOIN public.journey j ON j.journey_id = r.journey_id AND j.version = r.version + 1
                  WHERE r.return_id = of_return AND j.recorded_at > since
                    AND (j.cancelled OR NOT EXISTS (SELECT FROM public.journey_return k
                                                     WHERE k.journey_id = j.journey_id AND k.version = j.version AND k.return_id = of_return)))`;

const CHANGES: readonly (readonly [name: string, Change])[] = [
  ['recheck_obstacles', [HOLDS, `${HOLDS} AND c.checked_at > coalesce(public.reconfirmed_at(of_return), '-infinity')`]],
  ['objection_window_end', ['needed = ANY (n.told)', 'needed = ANY (public.still_told(n))']],
  ['is_planned_since', [FILED_SINCE, OFF_A_JOURNEY]],
];

/**
 * G-11, G-12: somebody could leave on last looks from before a halt or at another flight, on a time to object that had run out during a
 * hold, and with only her former lawyer told.
 */
export class AnewAfterAHold1780700000400 implements MigrationInterface {
  readonly name = 'AnewAfterAHold1780700000400';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${SHOWN_OUT}${FUNCTIONS}${CHANGES.map(([name, change]) => changed(name, [change])).join('')}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, change]) => changed(name, undone([change]))).join('')}
DROP FUNCTION still_told, reconfirmed_at, remember_end_of_access CASCADE;
ALTER TABLE case_access DROP last_ended_at;`);
  }
}
