import { DEFAULT_CALENDAR } from '@safeguard/contracts';
import type { OrganisationCalendar } from '@safeguard/contracts';
import { inContext, SYSTEM } from '@safeguard/persistence';
import type { Position, Tx } from '@safeguard/persistence';

export async function calendarOf(tx: Tx, organisation: string): Promise<OrganisationCalendar> {
  const rows = await inContext(tx, { ...SYSTEM, organisation }, () =>
    tx.query<OrganisationCalendar[]>('SELECT time_zone AS "timeZone", weekend, holidays::text[] FROM own_calendar()'),
  );
  return rows[0] ?? DEFAULT_CALENDAR;
}

/** A place in the inbox. A higher `urgency` comes first. */
export interface InboxPosition extends Position {
  readonly urgency: number;
}

interface InboxFilter {
  readonly isOpen: boolean;
  readonly sameCardAs: string | undefined;
  readonly before: InboxPosition | undefined;
}

interface InboxRow {
  readonly complaintId: string;
  readonly urgency: number;
  readonly moreFromCard: number;
}

/**
 * Lists urgent requests sent with a card first, then urgent requests sent with a receipt, which anybody can get, then complaints. A card's
 * first row represents its other rows. A closed complaint counts as open while the sender's latest message has no reply.
 */
export function listInbox(tx: Tx, { isOpen, sameCardAs, before }: InboxFilter, limit: number): Promise<InboxRow[]> {
  return tx.query<InboxRow[]>(
    `WITH sent AS (
       SELECT c.complaint_id, c.received_at, c.closed_at IS NULL OR c.has_news AS is_open,
              coalesce(c.card_id, (SELECT f.card_id FROM complaint f WHERE f.complaint_id = c.follows), c.complaint_id) AS sender,
              CASE WHEN c.kind <> 'urgent' OR NOT $1 THEN 0 WHEN c.card_id IS NULL THEN 1 ELSE 2 END AS urgency
         FROM complaint c),
     placed AS (
       SELECT *, row_number() OVER entry AS place, count(*) OVER entry - 1 AS more FROM sent
        WHERE is_open = $1 AND ($2::uuid IS NULL OR sender = (SELECT sender FROM sent WHERE complaint_id = $2))
       WINDOW entry AS (PARTITION BY CASE WHEN $2 IS NULL THEN sender ELSE complaint_id END
                        ORDER BY urgency DESC, received_at DESC, complaint_id DESC ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING))
     SELECT complaint_id AS "complaintId", urgency, more::int AS "moreFromCard" FROM placed
      WHERE place = 1 AND ($3::int IS NULL OR (urgency, received_at, complaint_id) < ($3, $4::timestamptz, $5::uuid))
      ORDER BY urgency DESC, received_at DESC, complaint_id DESC LIMIT $6`,
    [isOpen, sameCardAs ?? null, before?.urgency ?? null, before?.at ?? null, before?.id ?? null, limit],
  );
}

/** Lists a thread's next entries without reading their texts. `bytesBefore` is the size of the earlier rows' texts. */
export function entriesAfter(
  tx: Tx,
  complaintId: string,
  { after, newestFirst }: { readonly after: Position | undefined; readonly newestFirst: boolean },
  limit: number,
): Promise<{ entryId: string; bytesBefore: number }[]> {
  const order = newestFirst ? 'recorded_at DESC, entry_id DESC' : 'recorded_at, entry_id';
  return tx.query(
    `SELECT entry_id AS "entryId", (sum(bytes) OVER (ORDER BY ${order}) - bytes)::int AS "bytesBefore"
       FROM (SELECT entry_id, recorded_at, coalesce(octet_length(sealed), 0) AS bytes FROM complaint_entry
              WHERE complaint_id = $1 AND ($2::timestamptz IS NULL OR (recorded_at, entry_id) ${newestFirst ? '<' : '>'} ($2, $3::uuid))
              ORDER BY ${order} LIMIT $4) e
      ORDER BY ${order}`,
    [complaintId, after?.at ?? null, after?.id ?? null, limit],
  );
}

/** Returns the oldest unanswered complaint from this complaint's card, or the complaint itself if it came without a card. */
export async function firstUnansweredOfCard(tx: Tx, complaintId: string): Promise<string> {
  const rows = await tx.query<{ id: string }[]>(
    `SELECT o.complaint_id AS id FROM complaint c JOIN complaint o USING (card_id, body)
      WHERE c.complaint_id = $1 AND o.kind = 'complaint' AND o.has_news ORDER BY o.received_at, o.complaint_id LIMIT 1`,
    [complaintId],
  );
  return rows[0]?.id ?? complaintId;
}

/** Sets the time of the first reply that was not retracted. */
export async function updateRepliedAt(tx: Tx, complaintId: string): Promise<void> {
  await tx.query(
    `UPDATE complaint SET replied_at = (
       SELECT min(recorded_at) FROM complaint_entry WHERE complaint_id = $1 AND kind = 'reply' AND retracted_at IS NULL)
      WHERE complaint_id = $1`,
    [complaintId],
  );
}

export async function deleteClosedBefore(tx: Tx, before: Date, limit: number): Promise<{ complaintId: string; body: string }[]> {
  const [rows] = await tx.query<[{ complaintId: string; body: string }[], number]>(
    `DELETE FROM complaint WHERE complaint_id IN (
       SELECT complaint_id FROM complaint WHERE closed_at <= $1 AND NOT has_news LIMIT $2 FOR UPDATE SKIP LOCKED)
     RETURNING complaint_id AS "complaintId", body`,
    [before, limit],
  );
  return rows;
}
