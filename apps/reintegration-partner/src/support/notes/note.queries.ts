import type { ServiceCode, SupportCondition } from '@safeguard/contracts';
import { changeOne } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';
import { IS_LIVE } from '../support-request/support-case.js';
import type { NoteAnswer, Question, RelayedNote } from './note.js';

export interface NoteWrite {
  readonly noteId: string;
  readonly offerId: string;
  readonly caseRef: string;
  readonly requestId: string;
  readonly kind: 'question' | 'counter-offer';
  readonly question: Question | null;
  readonly coversFrom: string | null;
  readonly coversTo: string | null;
  readonly persons: number | null;
  readonly askedBy: string;
  readonly channel: string;
  readonly onBehalf: RelayedNote | null;
}

export async function insertNote(tx: Tx, note: NoteWrite, at: Date): Promise<void> {
  await tx.query(
    `INSERT INTO offer_note (offer_note_id, offer_id, case_ref, support_request_id, kind, question, covers_from, covers_to, persons,
       asked_by, channel, on_behalf, asked_at, services, funding)
     VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, (SELECT o.services FROM offer o WHERE o.offer_id = $2),
       (SELECT o.funding FROM offer o WHERE o.offer_id = $2))`,
    [
      note.noteId,
      note.offerId,
      note.caseRef,
      note.requestId,
      note.kind,
      note.question,
      note.coversFrom,
      note.coversTo,
      note.persons,
      note.askedBy,
      note.channel,
      note.onBehalf === null ? null : JSON.stringify(note.onBehalf),
      at,
    ],
  );
}

export async function openNotes(tx: Tx, offerId: string): Promise<number> {
  const rows = await tx.query<{ count: number }[]>(
    `SELECT count(*)::integer AS count FROM offer_note WHERE offer_id = $1 AND state = 'open'`,
    [offerId],
  );
  return rows[0]?.count ?? 0;
}

export interface NoteRow {
  readonly noteId: string;
  readonly offerId: string;
  readonly partnerId: string;
  readonly kind: 'question' | 'counter-offer';
  readonly question: string | null;
  readonly coversFrom: string | null;
  readonly coversTo: string | null;
  readonly persons: number | null;
  readonly askedAt: string;
  readonly answer: string | null;
  readonly state: string;
}

/** Returns the case of a request, if the case belongs to this authority. */
export async function caseOfAuthority(tx: Tx, requestId: string, authority: string): Promise<string | undefined> {
  const rows = await tx.query<{ caseRef: string }[]>(
    `SELECT c.case_ref AS "caseRef" FROM support_request r JOIN support_case c USING (case_ref)
     WHERE r.support_request_id = $1 AND c.authority = $2`,
    [requestId, authority],
  );
  return rows[0]?.caseRef;
}

/** Returns all partners' questions and counter-offers in a case, oldest first. A partner has only a few open at once. */
export function notesOfCase(tx: Tx, caseRef: string): Promise<NoteRow[]> {
  return tx.query<NoteRow[]>(
    `SELECT n.offer_note_id AS "noteId", n.offer_id AS "offerId", o.partner_id AS "partnerId", n.kind, n.question,
       n.covers_from::text AS "coversFrom", n.covers_to::text AS "coversTo", n.persons, n.asked_at AS "askedAt", n.answer, n.state
     FROM offer_note n JOIN offer o USING (offer_id) WHERE n.case_ref = $1 ORDER BY n.asked_at, n.offer_note_id LIMIT 500`,
    [caseRef],
  );
}

export async function answerNote(tx: Tx, noteId: string, answer: NoteAnswer, by: string, at: Date): Promise<void> {
  await changeOne(
    tx,
    `UPDATE offer_note SET answer = $2, answered_by = $3, answered_at = $4, state = CASE $2 WHEN 'accepted' THEN 'accepted' ELSE 'answered' END
     WHERE offer_note_id = $1`,
    [noteId, answer, by, at],
  );
}

/** An accepted counter-offer that its case now matches, or never will. */
export interface DueCounterOffer {
  readonly caseRef: string;
  readonly noteId: string;
  readonly requestId: string;
  readonly organisation: string;
  readonly askedBy: string;
  readonly channel: string;
  readonly onBehalf: RelayedNote | null;
  readonly services: readonly ServiceCode[];
  readonly coversFrom: string;
  readonly coversTo: string;
  /**
   * Whether the counter-offer can be confirmed. The offer must be open, and the case must ask for no more than was proposed. Place and
   * person must be the same, and the funding terms no worse. A relayed counter-offer must name its source.
   */
  readonly fits: boolean;
}

/**
 * An SQL condition: the funding terms are no worse than at the counter-offer. The revision that matches the counter-offer renews the offer
 * with that day's terms, which may be worse.
 */
const PAID_NO_WORSE = `(n.funding IS NULL OR o.funding -> 'payer' = n.funding -> 'payer' AND o.funding -> 'currency' = n.funding -> 'currency'
  AND o.funding -> 'most' >= n.funding -> 'most' AND o.funding -> 'months' >= n.funding -> 'months'
  AND o.funding -> 'paidWithinDays' <= n.funding -> 'paidWithinDays') IS TRUE`;

/** Returns the accepted counter-offers to decide now, because the case asks for no more than they cover or they have expired. */
export function dueCounterOffers(tx: Tx, today: string, { limit, except }: Portion): Promise<DueCounterOffer[]> {
  return tx.query<DueCounterOffer[]>(
    `SELECT n.offer_note_id AS "noteId", n.case_ref AS "caseRef", r.support_request_id AS "requestId", o.organisation, n.asked_by AS "askedBy", n.channel,
       n.on_behalf AS "onBehalf", o.services, n.covers_from::text AS "coversFrom", n.covers_to::text AS "coversTo",
       now.fits AND NOT now.past AND (n.on_behalf IS NOT NULL OR n.channel IN ('account', 'link')) AND ${PAID_NO_WORSE}
         AND coalesce(o.services <@ n.services, false) AND (r.country, r.region) IS NOT DISTINCT FROM (seen.country, seen.region)
         AND r.gender = seen.gender AND (r.age_band = seen.age_band OR (seen.age_band, r.age_band) = ('unknown', 'adult'))
         AND r.accessibility <@ seen.accessibility AS fits
     FROM offer_note n JOIN offer o USING (offer_id) JOIN support_case c ON c.case_ref = n.case_ref
       JOIN support_request r ON r.support_request_id = c.support_request_id
       JOIN support_request seen ON seen.support_request_id = n.support_request_id,
       LATERAL (SELECT r.earliest >= n.covers_from AND r.latest <= n.covers_to AND r.persons <= n.persons AS fits,
         o.state NOT IN ('open', 'silent') OR n.covers_to < $1 AS past) now
     WHERE n.state = 'accepted' AND o.pause IS NULL AND (now.fits OR now.past) AND n.case_ref <> ALL ($3)
     ORDER BY n.asked_at LIMIT $2`,
    [today, limit, except],
  );
}

export async function endNote(tx: Tx, noteId: string, state: 'honoured' | 'lapsed'): Promise<void> {
  await tx.query(`UPDATE offer_note SET state = $2 WHERE offer_note_id = $1 AND state = 'accepted'`, [noteId, state]);
}

/** Returns the distinct conditions of all live confirmations. */
export async function conditionsOf(tx: Tx, caseRef: string): Promise<SupportCondition[]> {
  const rows = await tx.query<{ condition: SupportCondition }[]>(
    `SELECT DISTINCT unnest(conditions) AS condition FROM confirmation WHERE case_ref = $1 AND ${IS_LIVE} ORDER BY 1`,
    [caseRef],
  );
  return rows.map(({ condition }) => condition);
}
