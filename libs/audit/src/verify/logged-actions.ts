/**
 * Selects the cases that were really deleted. The log signs any inserted entry, so a deletion entry excuses nothing while the case still
 * exists.
 */
export const ENDED = `
  ended AS (SELECT DISTINCT x.subject FROM audit_entry x
             WHERE x.action = 'record.end' AND NOT EXISTS (SELECT FROM planned_return p WHERE p.case_ref::text = x.subject))`;

/**
 * Selects plausible erasures, meaning the case's closing was not retracted. Ignores the case's state, because removing the person reopens
 * an erased case.
 */
export const ERASED = `
  erased AS (
    SELECT p.case_ref::text AS subject, x.key_destroyed_at IS NOT NULL AS is_done FROM erasure x JOIN planned_return p USING (return_id)
     WHERE x.part = 'file' AND x.contents_erased_at IS NOT NULL AND EXISTS (SELECT FROM closing c WHERE c.return_id = x.return_id
       AND NOT EXISTS (SELECT FROM audit_entry t WHERE t.subject = p.case_ref::text AND t.detail ->> 'retracts' = c.act_id::text
         -- Versions that did not yet log a digest allowed the closing of an erased case to be retracted.
         AND t.audit_entry_id > (SELECT min(audit_entry_id) FROM audit_entry WHERE detail ? 'recorded'))))`;

/**
 * Selects the entries of actions. Flags mark erased cases, whose statements and facts are gone, and deleted cases, of which nothing
 * remains. Actions from before the log held their content are left out.
 */
export const LOGGED = `${ENDED}, ${ERASED},
  logged AS MATERIALIZED (
    SELECT e.audit_entry_id AS entry, e.subject, e.actor, e.recorded_at, (e.detail ->> 'actId')::uuid AS act_id, e.detail,
           r.is_done IS TRUE
             AND EXISTS (SELECT FROM audit_entry x WHERE x.subject = e.subject AND x.action = 'person.erase' AND x.detail ->> 'part' = 'file') AS is_erased,
           -- The contents are erased first. The audit entry is written last, after the key store has answered.
           r.is_done IS FALSE AS is_being_erased, n.subject IS NOT NULL AS is_ended
      FROM audit_entry e LEFT JOIN erased r USING (subject) LEFT JOIN ended n USING (subject) WHERE e.detail ? 'act' AND e.detail ? 'actId'),
  since AS (SELECT min(recorded_at) AS at FROM audit_entry WHERE detail ? 'recorded'),
  whole AS (SELECT p.return_id FROM planned_return p JOIN logged l ON l.subject = p.case_ref::text
             WHERE l.detail ->> 'act' = 'submit' AND l.detail ? 'recorded')`;

/**
 * Builds an SQL condition for a row that must have an audit entry. Such a row is newer than the log, or belongs to a case that was logged
 * from its registration.
 */
export const mustBeLogged = (row: string, at: string): string =>
  `(${row}.${at} > since.at OR ${row}.return_id IN (SELECT return_id FROM whole))`;

export const PLACE = `concat('act ', l.act_id, ' (entry ', l.entry, ', case ', l.subject, ')') AS place`;
