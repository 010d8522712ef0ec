import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const SETTINGS = 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';
const refuse = (constraint: string, why: string): string =>
  `RAISE EXCEPTION '${why}' USING ERRCODE = 'check_violation', CONSTRAINT = '${constraint}';`;

const UNTIE = `
ALTER TABLE planned_return ADD former_parties uuid[];
COMMENT ON COLUMN planned_return.former_parties IS 'The families it was taken out of. No role may update it: untie_family() does';

-- The act itself takes him out, so there is neither without the other.
CREATE FUNCTION untie_family() RETURNS trigger ${SETTINGS} AS $$
DECLARE
  family CONSTANT uuid := (SELECT party_id FROM public.planned_return p JOIN public.party f USING (party_id)
                            WHERE p.return_id = NEW.return_id AND f.kind = 'family' AND p.organisation = NEW.organisation);
  members CONSTANT uuid[] := ARRAY(SELECT p.return_id FROM public.planned_return p WHERE p.party_id = family ORDER BY p.return_id FOR UPDATE);
  removed CONSTANT uuid := (SELECT p.return_id FROM public.planned_return p
                             WHERE p.return_id = ANY (members) AND p.organisation = NEW.organisation AND p.case_ref::text = NEW.payload ->> 'removedReturn');
  staying CONSTANT uuid[] := array_remove(members, removed);
BEGIN
  IF (public.app_has_role('senior-officer') AND NEW.sealed IS NOT NULL AND NEW.return_id = ANY (staying)
      AND public.is_reviewed_as_adult(removed) AND NOT (public.current_review(removed)).child
      AND (NEW.payload @> '{"guardianHeard": true}'
           OR NOT EXISTS (SELECT FROM unnest(staying) id WHERE (public.current_review(id)).child IS NOT FALSE))) IS NOT TRUE THEN
    ${refuse('planned_return_family_together', 'A senior officer takes an adult out of a family, with reasons and the guardian heard')}
  END IF;
  -- Once one of the two has left, nothing is gained by waiting: people have to be called.
  IF (public.live_departure(removed)).departure_id IS NULL AND EXISTS (
    SELECT FROM public.journey_return his JOIN public.journey j USING (journey_id, version) JOIN public.journey_return hers USING (journey_id, version)
     WHERE his.return_id = removed AND hers.return_id = ANY (staying) AND NOT j.cancelled AND j.arrives_at > public.guard_now()
       AND j.version = public.newest_version(j.journey_id)
       AND (public.live_departure(hers.return_id)).departure_id IS NULL) THEN
    ${refuse('act_no_shared_journey', 'They share a coming journey')}
  END IF;
  UPDATE public.planned_return p SET party_id = NULL, former_parties = p.former_parties || family WHERE p.return_id = removed;
  -- All were assessed as one family. Who is taken out is halted too, or a wife could be sent ahead by an act that her lawyer never sees.
  -- Under a version that no report or earlier halt has.
  PERFORM public.hold_for_danger(p.return_id, -1 - p.guard_version::integer, NULL, p.return_id)
     FROM public.planned_return p WHERE p.return_id = ANY (members);
  RETURN NULL;
END $$;
CREATE TRIGGER act_unties_family AFTER INSERT ON act FOR EACH ROW WHEN (NEW.kind = 'untie-family') EXECUTE FUNCTION untie_family();

-- No separation lets a parent leave a child without SG-27, so neither does this.
CREATE FUNCTION leaves_child_of_former_family(of_return uuid) RETURNS boolean ${SETTINGS} AS $$
DECLARE
  former CONSTANT uuid[] := (SELECT array_remove(p.former_parties, p.party_id) FROM public.planned_return p WHERE p.return_id = of_return);
BEGIN
  IF former IS NULL THEN RETURN false; END IF;
  RETURN EXISTS (SELECT FROM public.planned_return o WHERE o.party_id = ANY (former) AND public.has_child_here(o.return_id)
                    AND (public.current_review(of_return)).safeguards -> 'na' ? 'SG-27');
END $$;
REVOKE ALL ON FUNCTION untie_family, leaves_child_of_former_family FROM PUBLIC;
GRANT EXECUTE ON FUNCTION leaves_child_of_former_family TO intake_acts, intake_projections, intake_worker;`;

const CHANGES: Readonly<Record<string, Change[]>> = {
  refuse_rewritten_return: [
    [`OLD.state = 'approved'`, 'OLD.submitted_at IS NOT NULL AND NEW.former_parties IS NOT DISTINCT FROM OLD.former_parties'],
    ['An approved return leaves its family only by a separation decision', 'A return leaves its family only by a recorded decision'],
    [
      'RETURN NEW;',
      `IF OLD.party_id IS DISTINCT FROM NEW.party_id AND OLD.former_parties IS NOT NULL AND public.app_has_role('senior-officer') IS NOT TRUE THEN
    ${refuse('planned_return_tied_again', 'A senior officer ties who was taken out of a family')}
  END IF;
  RETURN NEW;`,
    ],
  ],
  is_named_parent_gone: [
    [
      'p.case_ref = named',
      'p.case_ref = named AND p.party_id = (SELECT c.party_id FROM public.planned_return c WHERE c.return_id = of_return)',
    ],
  ],
  leaves_child_unassessed: [['RETURN EXISTS (', 'RETURN public.leaves_child_of_former_family(of_return) OR EXISTS (']],
  partings_of: [
    [
      '-- Where to is sealed',
      `RETURN QUERY
  SELECT p.return_id, 'without-parent', NULL::timestamptz
    FROM public.planned_return p JOIN public.planned_return o ON o.case_ref = public.named_parent(p.return_id)
   WHERE p.return_id = ANY (returns) AND o.party_id IS DISTINCT FROM p.party_id AND public.has_parent_elsewhere(p.return_id);
  -- Where to is sealed`,
    ],
  ],
  unlink_case: [['language,parentReturn', 'language,removedReturn,parentReturn']],
};

/** A "husband" turned out to be her trafficker, and nothing undid the tie: what was said of one went on halting, and showing to, the other. */
export class OutOfTheFamily1780500000500 implements MigrationInterface {
  readonly name = 'OutOfTheFamily1780500000500';

  async up(db: QueryRunner): Promise<void> {
    await db.query(UNTIE);
    for (const [name, changes] of Object.entries(CHANGES)) await db.query(changed(name, changes));
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, changes] of Object.entries(CHANGES)) await db.query(changed(name, undone(changes)));
    await db.query('DROP FUNCTION untie_family, leaves_child_of_former_family CASCADE; ALTER TABLE planned_return DROP former_parties');
  }
}
