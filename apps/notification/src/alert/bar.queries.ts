import { AttentionRaised, PARTNER_DUTIES } from '@safeguard/contracts';
import type { BarsChanged, PartnerKeptAway } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { NOTICES } from '../delivery/notices-in.js';
import { IN_HAND_DAYS } from './abandoned.queries.js';
import { tagOf } from './audience.js';
import { LASTING } from './lasting.js';
import { AS_LEFT } from './hand-over.queries.js';
import type { LeftAlert } from './hand-over.queries.js';
import { dropUnsent } from './newcomer.queries.js';

/** Named beside a partner without accounts, and only to speak for it. */
const LIAISON = 'partner-liaison';
/** An alert and a bar that were handled at the same moment would not see each other. Bars are rare: one lock does for all cases. */
const LOCK = `hashtext('case_bar')`;
/** SQL: who is kept from each of the cases $1, by a bar or because it is kept from all. */
const KEPT_FROM = `(SELECT case_ref, c.organisations AS barred, c.organisations || ARRAY(SELECT organisation FROM partner_out WHERE is_out) AS organisations
  FROM (SELECT DISTINCT unnest($1::uuid[]) AS case_ref) r LEFT JOIN case_bar c USING (case_ref))`;

/** The latest counts; of two at the same moment, whoever is named in either. */
export async function noteBars(tx: Tx, messages: readonly BarsChanged[]): Promise<void> {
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

/** The latest counts; of two at the same moment, that it is out. Answers with the organisations that were not out before. */
export async function notePartnersOut(tx: Tx, messages: readonly PartnerKeptAway[]): Promise<string[]> {
  await tx.query(`SELECT pg_advisory_xact_lock(${LOCK})`);
  const news: string[] = [];
  for (const { organisation, isOut, at } of messages) {
    const [noted] = await tx.query<{ wasOut: boolean | null }[]>(
      `INSERT INTO partner_out AS o (organisation, is_out, said_at) VALUES ($1, $2, $3)
       ON CONFLICT (organisation) DO UPDATE SET is_out = $2, said_at = $3 WHERE (o.said_at, o.is_out) < ($3, $2)
       RETURNING (SELECT is_out FROM partner_out WHERE organisation = $1) AS "wasOut"`,
      [organisation, isOut, at],
    );
    if (isOut && noted !== undefined && noted.wasOut !== true) news.push(organisation);
  }
  return news;
}

/** SQL: alert `a` is open, or was taken on, said again or due lately. */
const isInHand = (now: string): string =>
  `(a.state = 'open' OR a.state = 'acknowledged' AND greatest(a.acknowledged_at, a.still_at, a.due_at) >= ${now}::timestamptz - interval '${IN_HAND_DAYS} days')`;

/** Cases of which they have an alert in hand, or of which something waits to be sent to them. */
export async function casesToldTo(tx: Tx, organisations: readonly string[], now: Date): Promise<string[]> {
  const rows = await tx.query<{ caseRef: string | null }[]>(
    `SELECT a.case_ref AS "caseRef" FROM alert_audience x JOIN alert a USING (alert_id) WHERE x.tag = ANY ($1) AND ${isInHand('$3')}
     UNION SELECT (item ->> 'caseRef')::uuid FROM delivery d LEFT JOIN subscription s USING (subscription_id), ${NOTICES} item
      WHERE d.state IN ('pending', 'collected') AND (s.organisation = ANY ($2)
         OR EXISTS (SELECT FROM jsonb_to_recordset(d.called_as) AS c (organisation text) WHERE c.organisation = ANY ($2)))`,
    [organisations.flatMap((organisation) => PARTNER_DUTIES.map((role) => tagOf({ role, organisation }))), organisations, now],
  );
  return rows.flatMap(({ caseRef }) => caseRef ?? []);
}

/** A reason of AL-15: what the partner would have been told to delete, the officer has to tell it. */
export const PARTNER_UNTOLD = 'partner-untold';

const officerOf = ({ authority = null }: AttentionRaised) => (authority === null ? [] : [{ role: 'officer', organisation: authority }]);
const inTheirPlace = (raised: AttentionRaised) => [...officerOf(raised), { role: 'monitor' }];

/** The order to former partners names nobody else. */
function forTheOfficer(raised: AttentionRaised): AttentionRaised {
  const { audience, reasons } = raised;
  return Object.assign(new AttentionRaised(), raised, {
    reasons: [...new Set([...reasons, PARTNER_UNTOLD])],
    audience: audience.some(({ role }) => role === 'officer') ? audience : [...audience, ...officerOf(raised)],
  });
}

/** Without the partners that are kept from their cases, and liaisons who have none left to speak for; what was for those alone is for the officers of the case and the monitor. */
export async function withoutBarred(tx: Tx, raised: readonly AttentionRaised[]): Promise<readonly AttentionRaised[]> {
  const caseRefs = raised.flatMap(({ caseRef, audience }) =>
    audience.some(({ role }) => PARTNER_DUTIES.includes(role)) ? (caseRef ?? []) : [],
  );
  if (caseRefs.length === 0) return raised;
  await tx.query(`SELECT pg_advisory_xact_lock_shared(${LOCK})`);
  const bars = await tx.query<{ caseRef: string; organisations: string[] }[]>(
    `SELECT case_ref AS "caseRef", organisations FROM ${KEPT_FROM} b WHERE organisations <> '{}'`,
    [caseRefs],
  );
  const byCase = new Map(bars.map(({ caseRef, organisations }) => [caseRef, organisations]));
  return raised.map((each) => {
    const barred = byCase.get(each.caseRef?.toLowerCase() ?? '');
    if (barred === undefined) return each;
    const others = each.audience.filter(({ role, organisation = '' }) => !(PARTNER_DUTIES.includes(role) && barred.includes(organisation)));
    if (others.length === each.audience.length) return each;
    const audience = others.some(({ role }) => PARTNER_DUTIES.includes(role)) ? others : others.filter(({ role }) => role !== LIAISON);
    const left = Object.assign(new AttentionRaised(), each, { audience: audience.length === 0 ? inTheirPlace(each) : audience });
    return each.code === 'AL-15' ? forTheOfficer(left) : left;
  });
}

/**
 * `isSeenTo`: somebody who is not barred took it on, and that was all it asked: no deadline is ahead. Where liaisons were told, only the
 * authority counts: they are of any organisation, and would have left it to the partner. What was said again may be a second alarm
 * whose first one's clearing is still on its way.
 */
type BarredAlert = LeftAlert & { readonly isSeenTo: boolean };

/** Closes what is addressed to a partner that is kept from its case. One that is kept from all does not bring back the alarms of years. */
export async function closeOfBarred(tx: Tx, caseRefs: readonly string[], now: Date): Promise<BarredAlert[]> {
  const [closed] = await tx.query<[BarredAlert[], number]>(
    `WITH locked AS (
       SELECT a.alert_id, a.state = 'acknowledged' AND a.code <> ALL ($3) AND a.acknowledged_organisation <> ALL (b.organisations)
              AND (NOT a.audience @> $5::jsonb OR a.acknowledged_organisation IS NOT DISTINCT FROM a.authority)
              AND coalesce(a.still_at, a.raised_at) <= a.raised_at AND (a.due_at IS NULL OR a.due_at <= $4) AS is_seen_to
         FROM ${KEPT_FROM} b JOIN alert a USING (case_ref)
        WHERE a.state <> 'closed'
          AND EXISTS (SELECT FROM jsonb_to_recordset(a.audience) AS e (role text, organisation text)
                       WHERE e.role = ANY ($2) AND e.organisation = ANY (CASE WHEN ${isInHand('$4')} THEN b.organisations ELSE b.barred END))
        ORDER BY a.dedupe_key FOR UPDATE OF a)
     UPDATE alert a SET state = 'closed', closed_at = $4, version = a.version + 1 FROM locked l WHERE a.alert_id = l.alert_id
     RETURNING ${AS_LEFT}, a.authority, l.is_seen_to AS "isSeenTo"`,
    [caseRefs, PARTNER_DUTIES, LASTING, now, JSON.stringify([{ role: LIAISON }])],
  );
  return closed;
}

/** Takes the case out of their digests that are put together and not sent. After `dropWaiting`, which waits for one that is being made. */
export async function dropFromDigests(tx: Tx, caseRefs: readonly string[]): Promise<void> {
  const [left] = await tx.query<[{ id: string; total: number }[], number]>(
    `WITH barred AS (
       SELECT s.subscription_id, array_agg(b.case_ref::text) AS refs FROM ${KEPT_FROM} b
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
  if (empty.length > 0) await dropUnsent(tx, empty);
}

/** What has not gone out to them yet as partners: a guardian of the same organisation keeps hers. Deleted, not cancelled: the owner of a webhook reads its log. */
export async function dropWaiting(tx: Tx, caseRefs: readonly string[]): Promise<void> {
  await tx.query(
    `DELETE FROM delivery d USING ${KEPT_FROM} b
      WHERE d.state IN ('pending', 'collected') AND lower(d.content ->> 'caseRef') = b.case_ref::text
        AND (EXISTS (SELECT FROM subscription s WHERE s.subscription_id = d.subscription_id AND s.organisation = ANY (b.organisations) AND s.roles && $2)
          OR d.subscription_id IS NULL AND EXISTS (
            SELECT FROM (SELECT role, organisation FROM duty_contact WHERE d.called_as IS NULL AND address = d.address
                         UNION ALL SELECT * FROM jsonb_to_recordset(d.called_as) AS n (role text, organisation text)) c
             WHERE c.organisation = ANY (b.organisations) AND c.role = ANY ($2)))`,
    [caseRefs, PARTNER_DUTIES],
  );
}
