import { mustBeLogged, LOGGED, PLACE } from './logged-actions.js';

export interface Effect {
  readonly table: 'decision' | 'approval' | 'departure' | 'stop' | 'lift' | 'objection' | 'objection_resolution';
  readonly acts: readonly string[];
  readonly recordedAt: string;
  /** SQL conditions for the actions that must have a row (`must`) and those that may have one (`may`). */
  readonly must: string;
  readonly may: string;
  /** SQL for the row's values (`row`), and for the subset of those values that the log holds (`said`). */
  readonly row: string;
  readonly said: string;
  /** An SQL condition for rows that are skipped here, because another query compares them. */
  readonly apart?: string;
}

const ACT = `l.detail ->> 'act'`;
const SIGNED = `coalesce(l.detail -> 'signed', '{}')`;
const APPROVES = `l.detail -> 'signed' ->> 'approves' = 'true'`;

/** Decisions with their reviews, the resulting approvals, and the departures under those approvals. */
const EFFECTS: readonly Effect[] = [
  {
    table: 'decision',
    acts: ['approve', 'second-approve', 'refuse'],
    recordedAt: 'decided_at',
    must: 'true',
    may: 'true',
    row: `jsonb_build_object('outcome', t.outcome, 'step', t.step, 'revision', t.revision, 'by', t.decided_by, 'attempt', t.attempt,
      'reviewId', t.review_id, 'outcomeDigest', t.outcome_digest, 'answered',
      (SELECT coalesce(jsonb_agg(a.answer -> 'code' ORDER BY a.at), '[]') FROM jsonb_array_elements(t.answers) WITH ORDINALITY a (answer, at)))`,
    said: `jsonb_build_object('outcome', CASE ${ACT} WHEN 'refuse' THEN 'refuse' ELSE 'approve' END,
      'step', CASE ${ACT} WHEN 'second-approve' THEN 'second' ELSE 'first' END, 'revision', l.detail -> 'revision', 'by', l.actor) || (${SIGNED} - 'approves')`,
  },
  {
    table: 'approval',
    acts: ['approve', 'second-approve', 'reconfirm'],
    recordedAt: 'recorded_at',
    must: APPROVES,
    may: `(NOT l.detail ? 'signed' OR ${APPROVES})`,
    row: `jsonb_build_object('kind', t.kind, 'revision', t.revision, 'attempt', t.attempt, 'reviewId', t.review_id, 'outcomeDigest', t.outcome_digest)`,
    said: `jsonb_build_object('kind', CASE ${ACT} WHEN 'reconfirm' THEN 'reconfirmed' ELSE 'decided' END, 'revision', l.detail -> 'revision')
      || (${SIGNED} - 'approves' - 'answered')`,
  },
  {
    table: 'departure',
    acts: ['depart', 'depart-outside'],
    recordedAt: 'recorded_at',
    must: 'true',
    may: 'true',
    row: `jsonb_build_object('outside', t.outside, 'revision', t.revision, 'by', t.left_by, 'approvalId', t.approval_id,
      'departedAt', to_char(t.departed_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'))`,
    said: `jsonb_build_object('outside', ${ACT} = 'depart-outside', 'revision', l.detail -> 'revision') || coalesce(l.detail -> 'left', '{}')
      || CASE WHEN l.is_erased OR l.is_being_erased OR l.detail -> 'payload' -> 'by' IS NULL THEN '{}' ELSE jsonb_build_object('by', l.detail -> 'payload' -> 'by') END`,
  },
];

export const changedEffectQuery = ({ table, acts, recordedAt, must, may, row, said, apart = 'false' }: Effect): string => {
  const isListedAction = `${ACT} IN (${acts.map((act) => `'${act}'`).join(', ')})`;
  return `WITH ${LOGGED}
  SELECT ${PLACE}, CASE WHEN t.act_id IS NULL THEN 'its ${table} was removed'
      ELSE concat('its ${table} says ', ${row}, ' now, the log holds ', ${said}) END AS fault
    FROM logged l LEFT JOIN (${table} t JOIN planned_return its ON its.return_id = t.return_id) ON t.act_id = l.act_id AND its.case_ref::text = l.subject
   WHERE ${isListedAction} AND NOT l.is_ended AND CASE WHEN t.act_id IS NULL THEN ${must} ELSE ${row} || (${said}) <> ${row} END
  UNION ALL
  SELECT concat('${table} ', t.${table}_id), 'comes of no act that the log holds'
    FROM ${table} t CROSS JOIN since LEFT JOIN logged l ON l.act_id = t.act_id AND ${isListedAction} AND ${may}
   WHERE l.act_id IS NULL AND t.act_id IS NOT NULL AND ${mustBeLogged('t', recordedAt)} AND NOT ${apart}`;
};

/** One action may assign a case to both an officer and a team. A registration also assigns, but its older entries do not record that. */
const CHANGED_ASSIGNMENTS = `WITH ${LOGGED},
  given AS (
    SELECT l.*, g.kind, g.assignee, g.starts_on, g.ends_on FROM logged l CROSS JOIN LATERAL (SELECT l.detail -> 'payload' AS said) p
     CROSS JOIN LATERAL (VALUES ('officer', said ->> 'officer', NULL, NULL), ('team', said ->> 'team', NULL, NULL),
       ('deputy', said ->> 'deputy', said ->> 'from', said ->> 'until'), ('authority', said ->> 'to', NULL, NULL)
       UNION ALL SELECT a ->> 'kind', a ->> 'assignee', a ->> 'starts_on', a ->> 'ends_on' FROM jsonb_array_elements(l.detail -> 'assigned') a
       ) g (kind, assignee, starts_on, ends_on)
     WHERE l.detail ->> 'act' IN ('submit', 'assign-officer', 'assign-team', 'assign-deputy', 'hand-over-case') AND g.assignee IS NOT NULL)
  SELECT ${PLACE}, CASE WHEN t.act_id IS NULL THEN 'its assignment was removed'
      ELSE concat('gives the case to ', t.assignee, ' now, the log holds ', l.assignee) END AS fault
    FROM given l LEFT JOIN assignment t ON t.act_id = l.act_id AND t.kind = l.kind
   WHERE NOT l.is_ended AND (t.act_id IS NULL OR (t.assignee, t.starts_on::text, t.ends_on::text) IS DISTINCT FROM (l.assignee, l.starts_on, l.ends_on))
  UNION ALL
  SELECT concat('assignment ', t.assignment_id), 'comes of no act that the log holds'
    FROM assignment t CROSS JOIN since LEFT JOIN given l ON l.act_id = t.act_id AND l.kind = t.kind
   WHERE l.act_id IS NULL AND ${mustBeLogged('t', 'assigned_at')}
     AND NOT EXISTS (SELECT FROM logged r WHERE r.act_id = t.act_id AND r.detail ->> 'act' = 'submit' AND NOT r.detail ? 'assigned')`;

/**
 * Finds approvals whose validity was extended. An approval runs from its signature. A carried-over approval has no action, and runs from
 * its predecessor's signature. It may span only additive revisions and must match a stored review. One hour is tolerated, because the
 * database dates the approval and the service dates the entry.
 */
const EXTENDED_APPROVALS = `WITH ${LOGGED}
  SELECT ${PLACE}, concat('its approval runs from ', t.granted_at, ' now, the log holds ', l.recorded_at) AS fault
    FROM logged l JOIN approval t USING (act_id) WHERE t.granted_at <> t.recorded_at OR t.granted_at > l.recorded_at + interval '1 hour'
  UNION ALL
  SELECT concat('approval ', t.approval_id), 'goes beyond the one that it carries on'
    FROM approval t LEFT JOIN approval b ON b.approval_id = t.continues LEFT JOIN risk_review r ON r.review_id = t.review_id
   WHERE t.act_id IS NULL AND (t.kind = 'carried'
     AND (t.granted_at, t.decision_revision, t.attempt) = (b.granted_at, b.decision_revision, b.attempt)
     AND (t.return_id, t.revision, t.outcome_digest, t.level, t.child) = (r.return_id, r.revision, r.outcome_digest, r.overall_level, r.child)
     AND (t.revision > b.revision OR t.outcome_digest = b.outcome_digest)
     AND t.revision - b.revision = (SELECT count(*) FROM return_revision v
       WHERE v.return_id = t.return_id AND v.revision > b.revision AND v.revision <= t.revision AND v.additive)) IS NOT TRUE`;

export const DECISION_CHECKS: readonly string[] = [...EFFECTS.map(changedEffectQuery), CHANGED_ASSIGNMENTS, EXTENDED_APPROVALS];
