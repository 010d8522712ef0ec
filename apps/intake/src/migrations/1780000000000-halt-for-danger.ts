import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const causes = (more: string): string => `
ALTER TABLE stop DROP CONSTRAINT stop_cause,
  ADD CONSTRAINT stop_cause CHECK (cause IN ('stop', 'person-missing', 'same-person', 'papers-in-doubt'${more}));`;

const HOLD = `
CREATE FUNCTION tells_of_danger(kind text, detail jsonb) RETURNS boolean LANGUAGE sql IMMUTABLE
  RETURN kind = 'concern' OR detail @> '{"condition": "concern"}' OR detail @> '{"signsOfDanger": true}'
      OR detail @> '{"adverse": true}' AND NOT detail @> '{"notReached": true}';

-- Halts the return that a report is about and the family on any file of hers, each once for each report; answers whom it halted.
-- Also whoever is on the way, withdrawn or closed: back again, she must not leave as if nothing had been said.
CREATE FUNCTION hold_for_danger(of_return uuid, of_version integer) RETURNS SETOF uuid
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  actor CONSTANT text := 'system|not-safe';
  held_at CONSTANT timestamptz := public.guard_now();
  files CONSTANT uuid[] := of_return || ARRAY(
    SELECT f.earlier_id FROM public.earlier_file f WHERE f.return_id = of_return AND NOT f.by_name
    UNION SELECT f.return_id FROM public.earlier_file f WHERE f.earlier_id = of_return AND NOT f.by_name);
  concerned uuid[] := of_return || ARRAY(
    SELECT m.return_id FROM public.planned_return p JOIN public.party f USING (party_id) JOIN public.planned_return m USING (party_id)
     WHERE p.return_id = ANY (files) AND f.kind = 'family');
  halted uuid[];
BEGIN
  -- A report that is on record here halts her other files as an earlier file does.
  IF NOT EXISTS (SELECT FROM public.arrival_event e WHERE e.return_id = of_return AND e.version = of_version) THEN
    concerned := concerned || files;
  END IF;
  PERFORM FROM public.planned_return p WHERE p.return_id = ANY (concerned) ORDER BY p.return_id FOR UPDATE;
  WITH held AS MATERIALIZED (
    SELECT p.return_id, p.case_ref, p.organisation, named.stop_id, gen_random_uuid() AS act_id FROM public.planned_return p,
      -- A UUID of version 3: the message and the live answer tell of one report, in either order.
      LATERAL (SELECT overlay(overlay(md5(concat(p.return_id, of_return, of_version)) PLACING '3' FROM 13) PLACING '8' FROM 17)::uuid) named (stop_id)
     WHERE p.return_id = ANY (concerned) AND p.state <> 'draft'
       AND NOT EXISTS (SELECT FROM public.stop s WHERE s.stop_id = named.stop_id AND s.return_id = p.return_id)
       AND NOT EXISTS (SELECT FROM public.erasure x WHERE x.return_id = p.return_id AND x.part = 'file')
       AND NOT EXISTS (SELECT FROM public.arrival_event e WHERE e.return_id = p.return_id AND e.kind = 'confirmed'
                          AND e.detail @> '{"handoverAccepted": true}' AND e.at >= (public.live_departure(p.return_id)).departed_at)
  ), acted AS (
    INSERT INTO public.act (act_id, return_id, kind, whose, recorded_by, organisation, channel, happened_at, recorded_at, payload)
    SELECT h.act_id, h.return_id, 'stop', 'system', actor, h.organisation, 'api', held_at, held_at, '{"cause": "not-safe"}' FROM held h
  ), logged AS (
    INSERT INTO public.audit_entry (recorded_at, action, actor, organisation, roles, subject, detail)
    SELECT held_at, 'return.stop', actor, h.organisation, '{}', h.case_ref::text, '{"act": "stop", "cause": "not-safe"}' FROM held h
  ), stopped AS (
    INSERT INTO public.stop (stop_id, return_id, stopped_by, stopped_role, cause, stopped_at, act_id)
    SELECT h.stop_id, h.return_id, actor, 'system', 'not-safe', held_at, h.act_id FROM held h
  )
  SELECT array_agg(h.return_id) INTO halted FROM held h;
  UPDATE public.planned_return p SET next_change_at = held_at WHERE p.return_id = ANY (halted);
  RETURN QUERY SELECT unnest(halted);
END $$;

CREATE FUNCTION hold_after_report() RETURNS trigger
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM public.hold_for_danger(NEW.return_id, NEW.version);
  RETURN NULL;
END $$;
CREATE TRIGGER arrival_event_halts AFTER INSERT ON arrival_event FOR EACH ROW
  WHEN (tells_of_danger(NEW.kind, NEW.detail)) EXECUTE FUNCTION hold_after_report();
REVOKE ALL ON FUNCTION tells_of_danger, hold_for_danger, hold_after_report FROM PUBLIC;
GRANT EXECUTE ON FUNCTION tells_of_danger TO intake_acts, intake_projections, intake_worker;
GRANT EXECUTE ON FUNCTION hold_for_danger TO intake_projections;`;

const danger = (row: string, indent: number): Change => [
  `${row}.kind = 'concern' OR ${row}.detail @> '{"condition": "concern"}' OR ${row}.detail @> '{"signsOfDanger": true}'
${' '.repeat(indent)}OR ${row}.detail @> '{"adverse": true}' AND NOT ${row}.detail @> '{"notReached": true}'`,
  `public.tells_of_danger(${row}.kind, ${row}.detail)`,
];

const CHANGES: Readonly<Record<string, Change[]>> = {
  barred_from: [[`'halted', 'earlier-file')`, `'halted', 'earlier-file', 'not-safe')`]],
  case_standing: [danger('x', 17)],
  supported_standing: [danger('x', 17)],
  retention_hold: [danger('e', 11)],
};

/** A partner's report of danger only suspended an approval, which whoever had given it could re-confirm alone. */
export class HaltForDanger1780000000000 implements MigrationInterface {
  readonly name = 'HaltForDanger1780000000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(causes(", 'not-safe'") + HOLD);
    for (const [name, changes] of Object.entries(CHANGES)) await db.query(changed(name, changes));
    await db.query(
      'SELECT hold_for_danger(return_id, max(version)) FROM arrival_event WHERE tells_of_danger(kind, detail) GROUP BY return_id',
    );
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, changes] of Object.entries(CHANGES)) await db.query(changed(name, undone(changes)));
    await db.query(`
DROP TRIGGER arrival_event_halts ON arrival_event;
DROP FUNCTION hold_after_report, hold_for_danger, tells_of_danger;
UPDATE stop SET cause = 'stop' WHERE cause = 'not-safe';
${causes('')}`);
  }
}
