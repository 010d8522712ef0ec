/** When somebody else last gave way to the present principal of the return `of`: what was recorded before is about another person. */
export const presentSince = (of: string): string =>
  // An alias that no caller uses: it would take the place of theirs in `of`.
  `coalesce((SELECT max(gave_way.left_at) FROM person gave_way WHERE gave_way.return_id = ${of} AND gave_way.role = 'principal'), '-infinity')`;
/** When the revision was recorded that the row `x` belongs to. */
export const revisedAt = (x: string): string =>
  `(SELECT r.recorded_at FROM return_revision r WHERE r.return_id = ${x}.return_id AND r.revision = ${x}.revision)`;
/** The finding `e` came by link and counts for whoever returns now, although its issuer was asked about the one before. */
export const PASSED_ON = `EXISTS (
  SELECT FROM evidence_request q JOIN person w USING (return_id) WHERE q.return_id = e.return_id AND e.evidence_id = ANY (q.evidence_ids)
     AND q.asked_at < ${presentSince('q.return_id')} AND w.role = 'principal' AND w.left_at IS NULL AND w.person_ref = ANY (persons_concerned(e)))`;
