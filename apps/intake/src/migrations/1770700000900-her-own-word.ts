import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { LOOK_AGAIN } from './1768000001000-consent-taken-back.js';

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  [
    'is_consent_missing',
    'public.noes_elsewhere(of_return) n',
    '(SELECT * FROM public.noes_elsewhere(of_return) UNION ALL SELECT * FROM public.refusals_elsewhere(of_return)) n',
  ],
  [
    'is_consent_missing',
    'coalesce(n.person_ref = ANY (public.persons_concerned(e)), true)',
    `CASE WHEN coalesce(e.persons, '{}') = '{}'
                THEN NOT public.travels_along(n.person_ref) AND coalesce(n.person_ref = ANY (public.persons_concerned(e)), true)
                ELSE n.person_ref = ANY (e.persons) END`,
  ],
  [
    'is_consent_missing_within',
    "(p.persons = '{}' OR",
    "((p.persons = '{}' AND NOT public.travels_along(coalesce(r.person_ref, n.person_ref))) OR",
  ],
  // A no may be on a file before anybody knows whose file it is.
  [
    'hold_identified_returns',
    'RETURN NULL;',
    'PERFORM public.suspend_linked_files(ARRAY(SELECT DISTINCT f.return_id FROM fresh f WHERE f.identifying));\n  RETURN NULL;',
  ],
] as const;

const SETTINGS = 'LANGUAGE plpgsql VOLATILE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

/**
 * A woman who had said no still left with her husband: his consent answered it where it named nobody, and a no to an enforced return,
 * which takes no consent back, was not looked up at all.
 */
export class HerOwnWord1770700000900 implements MigrationInterface {
  readonly name = 'HerOwnWord1770700000900';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION travels_along(of_person uuid) RETURNS boolean ${SETTINGS} AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.person n WHERE n.person_ref = of_person AND n.role = 'accompanying');
END $$;

-- Those who travel and have refused a return on another file, whatever its basis and their role there, and when last.
-- It starts no cooling-off (T-09): that is for who had agreed.
CREATE FUNCTION refusals_elsewhere(of_return uuid) RETURNS TABLE (person_ref uuid, said_no timestamptz) ${SETTINGS} AS $$
BEGIN
  RETURN QUERY
    SELECT a.person_ref, max(said.at)
      FROM (SELECT e.earlier_id FROM public.earlier_file e WHERE e.return_id = of_return
            UNION SELECT e.return_id FROM public.earlier_file e WHERE e.earlier_id = of_return) f (file_id)
      JOIN public.person b ON b.return_id = f.file_id
      JOIN public.person_token y ON y.return_id = f.file_id AND y.person_ref = b.person_ref AND y.identifying
      JOIN public.person_token x ON x.return_id = of_return AND x.token = y.token AND x.identifying
      JOIN public.person a ON a.person_ref = x.person_ref AND a.left_at IS NULL
     CROSS JOIN LATERAL (
       SELECT k.at FROM public.consent k WHERE k.return_id = f.file_id AND k.person_ref = b.person_ref AND k.code = 'CN-01' AND NOT k.given
       UNION ALL SELECT c.checked_at FROM public.recheck c WHERE c.return_id = f.file_id AND c.kind = 'consent' AND c.outcome = 'fails'
          AND coalesce(c.person_ref = b.person_ref, b.role = 'principal') AND NOT public.is_retracted(f.file_id, c.act_id)
       UNION ALL SELECT e.valid_from::timestamp AT TIME ZONE 'UTC' FROM public.evidence e
         WHERE e.return_id = f.file_id AND e.kind = 'EV-12' AND e.outcome = 'adverse'
           AND coalesce(b.person_ref = ANY (public.persons_concerned(e)), true)
           AND NOT EXISTS (SELECT FROM public.evidence_retraction r WHERE r.return_id = f.file_id AND r.evidence_id = e.evidence_id)
       -- What a file was registered with has no paper; a later change of this fact has.
       UNION ALL SELECT v.recorded_at FROM public.return_revision v
         WHERE v.return_id = f.file_id AND v.revision = 1 AND b.role = 'principal' AND v.facts ->> 'consentStatus' IN ('refused', 'withdrawn')
     ) said (at)
     GROUP BY a.person_ref;
END $$;

-- Of these returns and the other files of their people, suspends those whose approval a no now stands against.
CREATE FUNCTION suspend_linked_files(ids uuid[]) RETURNS void ${SETTINGS} AS $$
DECLARE
  linked CONSTANT uuid[] := ARRAY(
    SELECT DISTINCT unnest(ARRAY[f.return_id, f.earlier_id]) FROM public.earlier_file f WHERE f.return_id = ANY (ids) OR f.earlier_id = ANY (ids));
  a record;
BEGIN
  IF linked = '{}' THEN RETURN; END IF;
  FOR a IN SELECT p.return_id, l.approval_id, public.consent_obstacles(p.return_id) AS causes FROM public.planned_return p
     CROSS JOIN LATERAL (SELECT x.approval_id FROM public.approval x WHERE x.return_id = p.return_id ORDER BY x.seq DESC LIMIT 1) l
     WHERE p.return_id = ANY (linked) AND p.state IN ('approved', 'under-review')
       AND NOT EXISTS (SELECT FROM public.approval_suspension s WHERE s.return_id = p.return_id AND s.approval_id = l.approval_id) ORDER BY 1
  LOOP
    IF cardinality(a.causes) > 0 THEN PERFORM public.suspend_approval(a.return_id, a.approval_id, a.causes); END IF;
  END LOOP;
END $$;
REVOKE ALL ON FUNCTION travels_along, refusals_elsewhere, suspend_linked_files FROM PUBLIC;
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}

CREATE TRIGGER no_suspends_own_files AFTER INSERT ON recheck FOR EACH ROW WHEN (NEW.kind = 'consent' AND NEW.outcome = 'fails')
  EXECUTE FUNCTION suspend_own_files();
CREATE TRIGGER no_suspends_own_files AFTER INSERT ON evidence FOR EACH ROW WHEN (NEW.kind = 'EV-12' AND NEW.outcome = 'adverse')
  EXECUTE FUNCTION suspend_own_files();
${LOOK_AGAIN}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
DROP TRIGGER no_suspends_own_files ON recheck;
DROP TRIGGER no_suspends_own_files ON evidence;
${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION travels_along, refusals_elsewhere, suspend_linked_files;`);
  }
}
