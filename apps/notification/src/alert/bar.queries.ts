import { AttentionRaised, PARTNER_DUTIES } from '@safeguard/contracts';
import type { BarsChanged, PartnerKeptAway } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { NOTICES } from '../delivery/notices-in.js';
import { ABANDONED_ALERT_DAYS } from './abandoned.queries.js';
import { tagOf } from '../routing/audience.js';
import { deletionNotices, IS_DELETION_NOTICE } from './deletion-notice.js';
import { LASTING_ALERTS } from './lasting.js';
import { REPLACED_ALERT_COLUMNS } from './hand-over.queries.js';
import type { ReplacedAlert } from './hand-over.queries.js';
import { deleteUnsentDeliveries } from './newcomer.queries.js';

/** A liaison receives the alerts of a partner that has no accounts, only to act on that partner's behalf. */
const LIAISON = 'partner-liaison';
/**
 * Serialises alerts and bars, which would otherwise miss each other when handled concurrently. Bars are rare, so one lock serves all cases.
 */
const LOCK = `hashtext('case_bar')`;
/** Selects the organisations excluded from each of the cases `$1`, by a bar on the case or an exclusion from all cases. */
const EXCLUDED_ORGANISATIONS = `(SELECT case_ref, c.organisations AS barred, c.organisations || ARRAY(SELECT organisation FROM partner_out WHERE is_out) AS organisations
  FROM (SELECT DISTINCT unnest($1::uuid[]) AS case_ref) r LEFT JOIN case_bar c USING (case_ref))`;

/** Stores the bars. The latest message counts. If two have the same time, every organisation named in either is barred. */
export async function recordBars(tx: Tx, messages: readonly BarsChanged[]): Promise<void> {
  await tx.query(`SELECT pg_advisory_xact_lock(${LOCK})`);
  for (const { caseRef, organisations, at } of messages) {
    await tx.query(
      `INSERT INTO case_bar AS b (case_ref, organisations, said_at) VALUES ($1, $2, $3)
       ON CONFLICT (case_ref) DO UPDATE SET said_at = $3,
         organisations = CASE WHEN b.said_at = $3 THEN b.organisations || $2::text[] ELSE $2 END WHERE b.said_at <= $3`,
      [caseRef, organisations, at],
    );
  }
}

/**
 * Stores which partners are excluded from all cases, and returns the newly excluded ones. The latest message counts, and exclusion wins a
 * tie.
 */
export async function recordExcludedPartners(tx: Tx, messages: readonly PartnerKeptAway[]): Promise<string[]> {
  await tx.query(`SELECT pg_advisory_xact_lock(${LOCK})`);
  const newlyExcluded: string[] = [];
  for (const { organisation, isOut, at } of messages) {
    const [noted] = await tx.query<{ wasOut: boolean | null }[]>(
      `INSERT INTO partner_out AS o (organisation, is_out, said_at) VALUES ($1, $2, $3)
       ON CONFLICT (organisation) DO UPDATE SET is_out = $2, said_at = $3 WHERE (o.said_at, o.is_out) < ($3, $2)
       RETURNING (SELECT is_out FROM partner_out WHERE organisation = $1) AS "wasOut"`,
      [organisation, isOut, at],
    );
    if (isOut && noted !== undefined && noted.wasOut !== true) newlyExcluded.push(organisation);
  }
  return newlyExcluded;
}

/** SQL condition: alert `a` is open, or was recently acknowledged, repeated or due. */
const isCurrent = (now: string): string =>
  `(a.state = 'open' OR a.state = 'acknowledged' AND greatest(a.acknowledged_at, a.still_at, a.due_at) >= ${now}::timestamptz - interval '${ABANDONED_ALERT_DAYS} days')`;

/** Returns the cases for which these organisations have a current alert or a pending delivery. */
export async function casesNotifiedTo(tx: Tx, organisations: readonly string[], now: Date): Promise<string[]> {
  const rows = await tx.query<{ caseRef: string | null }[]>(
    `SELECT a.case_ref AS "caseRef" FROM alert_audience x JOIN alert a USING (alert_id) WHERE x.tag = ANY ($1) AND ${isCurrent('$3')}
     UNION SELECT (item ->> 'caseRef')::uuid FROM delivery d LEFT JOIN subscription s USING (subscription_id), ${NOTICES} item
      WHERE d.state IN ('pending', 'collected') AND (s.organisation = ANY ($2)
         OR EXISTS (SELECT FROM jsonb_to_recordset(d.called_as) AS c (organisation text) WHERE c.organisation = ANY ($2)))`,
    [organisations.flatMap((organisation) => PARTNER_DUTIES.map((role) => tagOf({ role, organisation }))), organisations, now],
  );
  return rows.flatMap(({ caseRef }) => caseRef ?? []);
}

/** The AL-15 reason for a partner that was not notified. An excluded partner does not get this alert, so the officer follows it up. */
export const PARTNER_NOT_NOTIFIED = 'partner-untold';

const officerOf = ({ authority = null }: AttentionRaised) => (authority === null ? [] : [{ role: 'officer', organisation: authority }]);
const fallbackAudience = (raised: AttentionRaised) => [...officerOf(raised), { role: 'monitor' }];

/** Adds the officer, because a deletion order to former partners has no other recipient. */
function forTheOfficer(raised: AttentionRaised): AttentionRaised {
  const { audience, reasons } = raised;
  return Object.assign(new AttentionRaised(), raised, {
    reasons: [...new Set([...reasons, PARTNER_NOT_NOTIFIED])],
    audience: audience.some(({ role }) => role === 'officer') ? audience : [...audience, ...officerOf(raised)],
  });
}

/**
 * Removes barred partners from the audiences, and liaisons who have no partner left to act for. An alert with no remaining recipient goes
 * to the case's officers and the monitor. A barred partner that must delete data gets a separate notice.
 */
export async function withoutBarred(tx: Tx, raised: readonly AttentionRaised[]): Promise<readonly AttentionRaised[]> {
  const caseRefs = raised.flatMap(({ caseRef, audience }) =>
    audience.some(({ role }) => PARTNER_DUTIES.includes(role)) ? (caseRef ?? []) : [],
  );
  if (caseRefs.length === 0) return raised;
  await tx.query(`SELECT pg_advisory_xact_lock_shared(${LOCK})`);
  const bars = await tx.query<{ caseRef: string; organisations: string[] }[]>(
    `SELECT case_ref AS "caseRef", organisations FROM ${EXCLUDED_ORGANISATIONS} b WHERE organisations <> '{}'`,
    [caseRefs],
  );
  const byCase = new Map(bars.map(({ caseRef, organisations }) => [caseRef, organisations]));
  return raised.flatMap((each) => {
    const barred = byCase.get(each.caseRef?.toLowerCase() ?? '');
    if (barred === undefined) return each;
    const others = each.audience.filter(({ role, organisation = '' }) => !(PARTNER_DUTIES.includes(role) && barred.includes(organisation)));
    if (others.length === each.audience.length) return each;
    const audience = others.some(({ role }) => PARTNER_DUTIES.includes(role)) ? others : others.filter(({ role }) => role !== LIAISON);
    const left = Object.assign(new AttentionRaised(), each, { audience: audience.length === 0 ? fallbackAudience(each) : audience });
    return each.code === 'AL-15' ? [forTheOfficer(left), ...deletionNotices(each, barred)] : left;
  });
}

/**
 * `isSeenTo` means that an unbarred user acknowledged the alert and no deadline remains. If liaisons were addressed, only the authority's
 * acknowledgement counts, because a liaison would have expected the partner to act. It is never true for a repeated alert, which may be a
 * new alert whose predecessor's clearing has not arrived yet.
 */
type BarredAlert = ReplacedAlert & { readonly isSeenTo: boolean };

/**
 * Closes the alerts addressed to a partner that is excluded from their case. An exclusion from all cases affects only current alerts, so
 * that years of old ones are not raised again.
 */
export async function closeForBarredPartners(tx: Tx, caseRefs: readonly string[], now: Date): Promise<BarredAlert[]> {
  const [closed] = await tx.query<[BarredAlert[], number]>(
    `WITH locked AS (
       SELECT a.alert_id, a.state = 'acknowledged' AND a.code <> ALL ($3) AND a.acknowledged_organisation <> ALL (b.organisations)
              AND (NOT a.audience @> $5::jsonb OR a.acknowledged_organisation IS NOT DISTINCT FROM a.authority)
              AND coalesce(a.still_at, a.raised_at) <= a.raised_at AND (a.due_at IS NULL OR a.due_at <= $4) AS is_seen_to
         FROM ${EXCLUDED_ORGANISATIONS} b JOIN alert a USING (case_ref)
        WHERE a.state <> 'closed' AND NOT ${IS_DELETION_NOTICE}
          AND EXISTS (SELECT FROM jsonb_to_recordset(a.audience) AS e (role text, organisation text)
                       WHERE e.role = ANY ($2) AND e.organisation = ANY (CASE WHEN ${isCurrent('$4')} THEN b.organisations ELSE b.barred END))
        ORDER BY a.dedupe_key FOR UPDATE OF a)
     UPDATE alert a SET state = 'closed', closed_at = $4, version = a.version + 1 FROM locked l WHERE a.alert_id = l.alert_id
     RETURNING ${REPLACED_ALERT_COLUMNS}, a.authority, l.is_seen_to AS "isSeenTo"`,
    [caseRefs, PARTNER_DUTIES, LASTING_ALERTS, now, JSON.stringify([{ role: LIAISON }])],
  );
  return closed;
}

/** Removes the cases from barred partners' unsent digests. Call it after `dropWaiting`, which waits for a digest that is being built. */
export async function dropFromDigests(tx: Tx, caseRefs: readonly string[]): Promise<void> {
  const [left] = await tx.query<[{ id: string; total: number }[], number]>(
    `WITH barred AS (
       SELECT s.subscription_id, array_agg(b.case_ref::text) AS refs FROM ${EXCLUDED_ORGANISATIONS} b
         JOIN subscription s ON s.organisation = ANY (b.organisations) AND s.roles && $2 GROUP BY 1)
     UPDATE delivery d SET content = d.content || (
         SELECT jsonb_build_object('items', coalesce(jsonb_agg(item ORDER BY place) FILTER (WHERE stays), '[]'),
                                   'total', (d.content ->> 'total')::int - count(*) FILTER (WHERE NOT stays))
           FROM jsonb_array_elements(d.content -> 'items') WITH ORDINALITY AS i (item, place),
                LATERAL (SELECT coalesce(lower(item ->> 'caseRef'), '') <> ALL (b.refs) AS stays) s)
       FROM barred b WHERE d.subscription_id = b.subscription_id AND d.state = 'pending' AND d.content ->> 'kind' = 'digest'
     RETURNING d.delivery_id AS id, (d.content ->> 'total')::int AS total`,
    [caseRefs, PARTNER_DUTIES],
  );
  const empty = left.filter(({ total }) => total === 0).map(({ id }) => id);
  if (empty.length > 0) await deleteUnsentDeliveries(tx, empty);
}

/**
 * Removes the unsent deliveries addressed to barred organisations in their role as partners. Deliveries to a guardian in the same
 * organisation are kept. They are deleted rather than cancelled, because a webhook's owner can read its log.
 */
export async function dropWaiting(tx: Tx, caseRefs: readonly string[]): Promise<void> {
  await tx.query(
    `DELETE FROM delivery d USING ${EXCLUDED_ORGANISATIONS} b
      WHERE d.state IN ('pending', 'collected') AND lower(d.content ->> 'caseRef') = b.case_ref::text
        AND NOT EXISTS (SELECT FROM alert a WHERE a.case_ref = b.case_ref AND d.occasion = 'raised:' || a.alert_id AND ${IS_DELETION_NOTICE})
        AND (EXISTS (SELECT FROM subscription s WHERE s.subscription_id = d.subscription_id AND s.organisation = ANY (b.organisations) AND s.roles && $2)
          OR d.subscription_id IS NULL AND EXISTS (
            SELECT FROM (SELECT role, organisation FROM duty_contact WHERE d.called_as IS NULL AND address = d.address
                         UNION ALL SELECT * FROM jsonb_to_recordset(d.called_as) AS n (role text, organisation text)) c
             WHERE c.organisation = ANY (b.organisations) AND c.role = ANY ($2)))`,
    [caseRefs, PARTNER_DUTIES],
  );
}
