import type { Position, Tx } from '@safeguard/persistence';
import type { TimelineEntry } from './timeline-entry.js';

/** With the position of the entry: text, because a timestamp has more digits than a JavaScript date keeps. */
export interface TimelineRow {
  readonly entry: Omit<TimelineEntry, 'reasons' | 'answers' | 'document'>;
  /** What somebody wrote in it. */
  readonly sealed: Buffer | null;
  readonly position: string;
}

const AT = `'YYYY-MM-DD"T"HH24:MI:SS.US"Z"'`;
const instant = (column: string): string => `to_char(${column} AT TIME ZONE 'UTC', ${AT})`;
/** When a record that was asked for (`q`) is overdue. */
const DAY_AFTER = `(q.due_on + 1)::timestamp AT TIME ZONE 'UTC'`;
/** The service that says so. */
const WHOSE = {
  review: 'country-risk',
  support: 'reintegration-partner',
  approval: 'intake',
  request: 'intake',
  arrival: 'reintegration-partner',
} as const satisfies Record<Exclude<TimelineEntry['source'], 'act'>, string>;
const answer = (id: string, source: keyof typeof WHOSE, kind: string, at: string, happened: string, changed: string): string =>
  `SELECT ${id} AS id, '${source}' AS source, ${kind} AS kind, ${at} AS at, ${happened} AS happened, '${WHOSE[source]}' AS whose,
          NULL::text AS organisation, NULL::text AS recorded_by, NULL::text AS channel, NULL::bytea AS sealed,
          ${changed} AS changed, NULL::uuid AS retracts, NULL::uuid AS retracted_by`;

/** Every revision has a row. News is a new request, its sending, and a change of services, place or dates after that. */
const SUPPORT_REQUESTS = `
  SELECT q.*, (NOT q.provisional AND NOT lag(q.provisional) OVER w AND coalesce(q.number = lag(q.number) OVER w, true)) IS TRUE AS is_amendment,
         (q.number, q.provisional) IS DISTINCT FROM (lag(q.number) OVER w, lag(q.provisional) OVER w)
           OR NOT q.provisional AND (q.services, q.country, q.region, q.window_earliest, q.window_latest) IS DISTINCT FROM
             (lag(q.services) OVER w, lag(q.country) OVER w, lag(q.region) OVER w, lag(q.window_earliest) OVER w, lag(q.window_latest) OVER w) AS is_news
    FROM support_request q WHERE q.return_id = $1 WINDOW w AS (ORDER BY q.revision)`;

const ENTRIES = `
  SELECT a.act_id AS id, 'act' AS source, a.kind, a.recorded_at AS at, a.happened_at AS happened, a.whose, a.organisation, a.recorded_by, a.channel,
         a.sealed,
         a.payload || jsonb_strip_nulls(jsonb_build_object(
           'revision', (SELECT v.revision FROM return_revision v WHERE v.return_id = a.return_id AND v.act_id = a.act_id),
           'additive', (SELECT v.additive FROM return_revision v WHERE v.return_id = a.return_id AND v.act_id = a.act_id),
           'decision', (SELECT jsonb_build_object('revision', d.revision, 'attempt', d.attempt, 'step', d.step, 'outcome', d.outcome)
                          FROM decision d WHERE d.return_id = a.return_id AND d.act_id = a.act_id),
           'approval', (SELECT p.kind FROM approval p WHERE p.return_id = a.return_id AND p.act_id = a.act_id))) AS changed,
         a.retracts, (SELECT r.act_id FROM act r WHERE r.return_id = a.return_id AND r.retracts = a.act_id) AS retracted_by
    FROM act a WHERE a.return_id = $1
  UNION ALL ${answer(
    'r.review_id',
    'review',
    `'review-completed'`,
    'r.received_at',
    'r.as_of',
    `jsonb_build_object('revision', r.revision, 'version', r.version, 'level', r.overall_level, 'outcomeDigest', r.outcome_digest)`,
  )} FROM risk_review r WHERE r.return_id = $1
  UNION ALL ${answer(
    's.support_request_id',
    'support',
    `'support-requested'`,
    's.received_at',
    's.received_at',
    `jsonb_build_object('revision', s.revision, 'services', s.services, 'partnersAsked', s.partners_asked, 'number', s.number,
       'provisional', s.provisional, 'amendment', s.is_amendment)`,
  )} FROM (${SUPPORT_REQUESTS}) s WHERE s.is_news
  UNION ALL ${answer(
    'c.confirmation_id',
    'support',
    `'support-' || CASE c.status WHEN 'standing' THEN 'confirmed' ELSE c.status END`,
    'c.received_at',
    'coalesce(c.ended_at, c.received_at)',
    `jsonb_build_object('services', c.services, 'lead', c.lead)`,
  )} FROM support_confirmation c WHERE c.return_id = $1
  UNION ALL ${answer(
    'p.approval_id',
    'approval',
    `'approval-carried'`,
    'p.recorded_at',
    'p.recorded_at',
    `jsonb_build_object('revision', p.revision)`,
  )} FROM approval p WHERE p.return_id = $1 AND p.kind = 'carried'
  UNION ALL ${answer(
    `md5('suspension:' || x.approval_id)::uuid`,
    'approval',
    `'approval-suspended'`,
    'x.suspended_at',
    'x.suspended_at',
    `jsonb_build_object('causes', x.causes, 'changes', changes_after_approval(p))`,
  )} FROM approval_suspension x JOIN approval p USING (return_id, approval_id) WHERE x.return_id = $1
      -- Evidence and confirmations expire after the journey. That suspends nothing for a person who left with clearance.
      AND NOT EXISTS (SELECT FROM active_departure($1) d WHERE d.approval_id = x.approval_id AND d.recorded_at < x.suspended_at)
  UNION ALL ${answer(
    `md5('overdue:' || q.evidence_request_id)::uuid`,
    'request',
    `'evidence-overdue'`,
    DAY_AFTER,
    DAY_AFTER,
    `jsonb_build_object('requestId', q.evidence_request_id, 'kinds', q.kinds, 'issuerRole', q.issuer_role)`,
  )} FROM evidence_request q WHERE q.return_id = $1 AND ${DAY_AFTER} <= guard_now() AND coalesce(q.answered_at, q.ended_at, 'infinity') >= ${DAY_AFTER}
  UNION ALL ${answer(
    `md5('arrival:' || e.return_id || ':' || e.version)::uuid`,
    'arrival',
    `'arrival-' || e.kind`,
    'e.received_at',
    'e.at',
    'e.detail',
  )} FROM arrival_event e WHERE e.return_id = $1`;

/** A page of what happened, after a position. */
export async function timelinePage(
  tx: Tx,
  returnId: string,
  { after, newestFirst, limit }: { readonly after: Position | null; readonly newestFirst: boolean; readonly limit: number },
): Promise<TimelineRow[]> {
  const [later, order] = newestFirst ? ['<', 'DESC'] : ['>', 'ASC'];
  const rows = await tx.query<(TimelineRow['entry'] & { readonly sealed: Buffer | null })[]>(
    `SELECT t.id, t.source, t.kind, ${instant('t.at')} AS "recordedAt", ${instant('t.happened')} AS "happenedAt", t.whose, t.organisation,
            t.recorded_by AS "recordedBy", t.channel, t.sealed, t.changed, t.retracts, t.retracted_by AS "retractedBy"
       FROM (${ENTRIES}) t
      WHERE $2::timestamptz IS NULL OR (t.at, t.id) ${later} ($2::timestamptz, $3::uuid)
      ORDER BY t.at ${order}, t.id ${order} LIMIT $4`,
    [returnId, after?.at ?? null, after?.id ?? null, limit],
  );
  // The position is the recorded time as it is stored, to the microsecond.
  return rows.map(({ sealed, ...entry }) => ({ entry, sealed, position: entry.recordedAt }));
}
