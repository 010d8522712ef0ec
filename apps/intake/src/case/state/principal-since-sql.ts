/** SQL for the time when the current principal of the return `of` replaced another person. Earlier records concern that other person. */
export const principalSince = (of: string): string =>
  // The alias must be one that no caller uses, or it would shadow the caller's alias in `of`.
  `coalesce((SELECT max(gave_way.left_at) FROM person gave_way WHERE gave_way.return_id = ${of} AND gave_way.role = 'principal'), '-infinity')`;
/** SQL for the time when the revision of the row `x` was recorded. */
export const revisedAt = (x: string): string =>
  `(SELECT r.recorded_at FROM return_revision r WHERE r.return_id = ${x}.return_id AND r.revision = ${x}.revision)`;
/**
 * SQL condition: the finding `e` came through an evidence link and applies to the current principal, although the request concerned an
 * earlier one.
 */
export const IS_INHERITED_FINDING = `EXISTS (
  SELECT FROM evidence_request q JOIN person w USING (return_id) WHERE q.return_id = e.return_id AND e.evidence_id = ANY (q.evidence_ids)
     AND q.asked_at < ${principalSince('q.return_id')} AND w.role = 'principal' AND w.left_at IS NULL AND w.person_ref = ANY (persons_concerned(e)))`;
