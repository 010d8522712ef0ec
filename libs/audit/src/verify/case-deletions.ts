import { ERASED } from './logged-actions.js';

const PLACE = `concat('case ', e.subject, ' (entry ', e.audit_entry_id, ')') AS place`;

/**
 * Finds deletion and erasure entries that would explain missing case data but cannot be true. A record is kept for 120 months after
 * closing, and one month is tolerated for clock differences.
 */
export const FALSE_DELETIONS = `WITH ${ERASED}
  SELECT ${PLACE}, CASE WHEN p.return_id IS NULL THEN 'was deleted before its time' ELSE 'is still there, the log holds its end' END AS fault
    FROM audit_entry e LEFT JOIN planned_return p ON p.case_ref::text = e.subject
   WHERE e.action = 'record.end' AND (p.return_id IS NOT NULL OR EXISTS (SELECT FROM audit_entry s
     WHERE s.subject = e.subject AND s.detail ->> 'act' = 'submit' AND s.recorded_at > e.recorded_at - interval '119 months'))
  UNION ALL
  SELECT ${PLACE}, 'was not closed and erased, the log holds its erasure'
    FROM audit_entry e JOIN planned_return p ON p.case_ref::text = e.subject LEFT JOIN erased r USING (subject)
   WHERE e.action = 'person.erase' AND e.detail ->> 'part' = 'file' AND r.is_done IS NOT TRUE`;
