/** Selects the `FilledContent` of the return `p`, or null. */
export const FILLED_CONTENT = `(SELECT json_build_object('facts', rf.facts, 'evidenceIds', rf.evidence_ids) FROM referral_fill rf WHERE rf.return_id = p.return_id)`;
