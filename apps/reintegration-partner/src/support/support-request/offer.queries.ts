import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';
import type { OfferSettled, OfferWrite } from './case-effects.js';
import { IS_PARTNER_EXCLUDED } from './partner-exclusion.js';
import { BY_LIAISON, IS_LIVE } from './support-case.js';

/** An SQL condition for the upsert in `writeOffers`: the partner is asked for the same country as before, so this amends its request. */
const SAME_COUNTRY = `(SELECT count(DISTINCT pl.country) = 1 FROM partner_place pl
  WHERE pl.partner_place_id IN (offer.partner_place_id, excluded.partner_place_id))`;

/**
 * Writes offers with the authority's current funding terms. A partner that was asked in the case before is asked again in the same row.
 * Returns the offers to notify now; a partner that is already considering the request is notified of changes later.
 */
export async function writeOffers(tx: Tx, rows: readonly (OfferWrite & { readonly offerId: string })[], at: Date): Promise<string[]> {
  if (rows.length === 0) return [];
  const written = await tx.query<{ offerId: string; isDue: boolean }[]>(
    `INSERT INTO offer (offer_id, case_ref, support_request_id, partner_id, organisation, partner_place_id, by_liaison, services, rank,
       rank_reasons, state, offered_at, answer_due_at, due_at, funding)
     SELECT "offerId", "caseRef", "requestId", "partnerId", organisation, "placeId", ${BY_LIAISON}, services, rank, "rankReasons", 'open',
       $2, "answerDueAt", "dueAt",
       (SELECT jsonb_build_object('payer', f.payer, 'currency', f.currency, 'most', f.most, 'months', f.months,
           'paidWithinDays', f.paid_within_days)
        FROM support_request q JOIN funding_terms f ON f.authority = q.authority AND f.country IN ('', q.country)
        WHERE q.support_request_id = r."requestId" ORDER BY f.country DESC LIMIT 1)
     FROM jsonb_to_recordset($1::jsonb) AS r ("offerId" uuid, "caseRef" uuid, "requestId" uuid, "partnerId" uuid, organisation text,
       "placeId" uuid, services text[], rank integer, "rankReasons" jsonb, "dueAt" timestamptz,
       "answerDueAt" timestamptz)
     ON CONFLICT ON CONSTRAINT offer_once DO UPDATE SET
       support_request_id = excluded.support_request_id, partner_place_id = excluded.partner_place_id,
       by_liaison = excluded.by_liaison, services = excluded.services, rank = excluded.rank, rank_reasons = excluded.rank_reasons,
       state = 'open', decline_reason = NULL, declined_services = '{}', offered_at = excluded.offered_at, answer_due_at = excluded.answer_due_at,
       due_at = excluded.due_at, reminded_at = NULL, funding = excluded.funding, withheld = false,
       open_since = CASE WHEN offer.state IN ('open', 'silent') AND ${SAME_COUNTRY} THEN coalesce(offer.open_since, offer.offered_at) END,
       sent_terms = CASE WHEN offer.state IN ('open', 'silent', 'confirmed') AND ${SAME_COUNTRY} THEN offer.sent_terms END,
       earlier_terms = CASE WHEN offer.state IN ('open', 'silent') AND ${SAME_COUNTRY} THEN offer.earlier_terms END,
       notify_at = CASE WHEN offer.state = 'open' AND offer.due_at IS NOT NULL AND offer.sent_terms IS NOT NULL AND ${SAME_COUNTRY}
         THEN ($3::jsonb ->> offer.case_ref::text)::timestamptz END
     RETURNING offer_id AS "offerId", due_at IS NOT NULL AND notify_at IS NULL AS "isDue"`,
    [JSON.stringify(rows), at, JSON.stringify(Object.fromEntries(rows.map(({ caseRef, notifyAt }) => [caseRef, notifyAt])))],
  );
  return written.filter(({ isDue }) => isDue).map(({ offerId }) => offerId);
}

/** Restarts a partner's reply deadline after the authority has answered its question, unless the request is provisional or paused. */
export async function renewOffer(tx: Tx, offerId: string, due: { readonly dueAt: Date; readonly answerDueAt: Date }): Promise<void> {
  await tx.query(
    `UPDATE offer o SET state = 'open', due_at = $2, answer_due_at = $3, reminded_at = NULL FROM support_request r
     WHERE o.offer_id = $1 AND o.state IN ('open', 'silent') AND r.support_request_id = o.support_request_id AND NOT r.provisional
       AND o.pause IS NULL`,
    [offerId, due.dueAt, due.answerDueAt],
  );
}

interface OfferMove {
  readonly caseRef: string;
  readonly requestId: string;
  /** When partners that have confirmed are notified of the revision, or null if there is no reason to. */
  readonly notifyAt: Date | null;
}

/** Moves continuing offers to the new revision's request, so that what a partner was sent stays valid. */
export async function moveOffers(tx: Tx, moves: readonly OfferMove[]): Promise<void> {
  if (moves.length === 0) return;
  await tx.query(
    `UPDATE offer o SET support_request_id = r."requestId",
       notify_at = coalesce(CASE WHEN o.state = 'confirmed' THEN r."notifyAt" END, o.notify_at)
     FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, "requestId" uuid, "notifyAt" timestamptz)
     WHERE o.case_ref = r."caseRef" AND o.state IN ('open', 'silent', 'confirmed')`,
    [JSON.stringify(moves)],
  );
}

/**
 * Updates the offers' states, and returns the notes that lapse as a result. A partner's reply increments its offer's version and ends its
 * open counter-offer, so that no return is rescheduled for that counter-offer. A full or partial decline also ends an accepted
 * counter-offer.
 */
export async function settleOffers(tx: Tx, rows: readonly OfferSettled[]): Promise<{ noteId: string }[]> {
  if (rows.length === 0) return [];
  return tx.query<{ noteId: string }[]>(
    `WITH settled AS (
     UPDATE offer o SET state = r.state, services = coalesce(r.services, o.services),
       decline_reason = coalesce(r."declineReason", o.decline_reason), declined_services = o.declined_services || coalesce(r.declined, '{}'),
       version = o.version + CASE WHEN r.state = 'released' THEN 0 ELSE 1 END,
       due_at = CASE WHEN r.state = 'open' THEN o.due_at END,
       reminded_at = CASE WHEN r.state IN ('open', 'silent') THEN o.reminded_at END
     FROM jsonb_to_recordset($1::jsonb) AS r ("offerId" uuid, state text, services text[], "declineReason" text, declined text[])
     WHERE o.offer_id = r."offerId" RETURNING o.offer_id, o.state, r."declineReason" IS NOT NULL AS is_no
     ), over AS (
     UPDATE offer_note n SET state = 'lapsed' FROM settled s
     WHERE n.offer_id = s.offer_id AND n.kind = 'counter-offer'
       AND CASE WHEN s.is_no THEN n.state IN ('open', 'accepted') ELSE n.state = 'open' AND s.state NOT IN ('open', 'silent') END
     RETURNING n.offer_note_id
     ) SELECT offer_note_id AS "noteId" FROM over`,
    [JSON.stringify(rows)],
  );
}

/** The SQL forms of `isNearExcludedPlace` and `servesPlace` (matching/suitability). */
const NEAR_RISK = `r.excluded_places <> '{}' AND (pl.premises = '{}' OR EXISTS (
  SELECT FROM unnest(r.excluded_places) AS excluded, unnest(pl.premises) AS place WHERE region_contains(excluded, place) <> 'no'))`;
/** Compares the region directly first, which settles nearly every offer without a function call for each served region. */
const SERVES_ELSEWHERE = `pl.regions <> '{}' AND (r.region = ANY (pl.regions)) IS NOT TRUE AND NOT EXISTS (SELECT FROM unnest(pl.regions) AS served WHERE region_contains(served, r.region) = 'yes')`;

/** Returns a batch of cases with an offer whose reminder or reply is due. */
export function dueOfferCases(tx: Tx, at: Date, { limit, except }: Portion): Promise<{ caseRef: string }[]> {
  return tx.query<{ caseRef: string }[]>(
    'SELECT DISTINCT case_ref AS "caseRef" FROM (SELECT case_ref FROM offer WHERE due_at <= $1 AND case_ref <> ALL ($3) ORDER BY due_at LIMIT $2) o',
    [at, limit, except],
  );
}

/** Marks due offers as reminded, and offers past the reply deadline (T-04) as `silent`. The cases must be locked. */
export async function takeDueOffers(
  tx: Tx,
  caseRefs: readonly string[],
  at: Date,
): Promise<{ offerId: string; caseRef: string; organisation: string; silent: boolean }[]> {
  const [rows] = await tx.query<[{ offerId: string; caseRef: string; organisation: string; silent: boolean }[], number]>(
    `UPDATE offer SET
       state = CASE WHEN answer_due_at <= $2 THEN 'silent' ELSE state END,
       due_at = CASE WHEN answer_due_at <= $2 THEN NULL ELSE answer_due_at END,
       reminded_at = coalesce(reminded_at, $2)
     WHERE case_ref = ANY ($1) AND due_at <= $2 AND state = 'open'
     RETURNING offer_id AS "offerId", case_ref AS "caseRef", organisation, state = 'silent' AS silent`,
    [caseRefs, at],
  );
  return rows;
}

/** Returns a batch of cases, after a cursor, in which one of these partners has a live confirmation. */
export function casesHeldBy(
  tx: Tx,
  partnerIds: readonly string[],
  after: string,
  { limit, except }: Portion,
): Promise<{ caseRef: string }[]> {
  return tx.query<{ caseRef: string }[]>(
    `SELECT DISTINCT case_ref AS "caseRef" FROM confirmation WHERE partner_id = ANY ($1) AND ${IS_LIVE} AND case_ref > $2 AND case_ref <> ALL ($4)
     ORDER BY 1 LIMIT $3`,
    [partnerIds, after, limit, except],
  );
}

/**
 * Returns the cases with an ineligible partner, most serious first: 1. One of these partners looks after a person and must not. 2. One of
 * these partners has a confirmation. 3. A confirmed place is now near a place of risk, after a move or because its premises are unknown. 4.
 * An open offer's place is near a place of risk, or its partner no longer serves the region. A case may appear twice, which lets the query
 * stop as soon as it has enough.
 */
export function casesWithIneligiblePartner(
  tx: Tx,
  partnerIds: readonly string[],
  { limit, except }: Portion,
): Promise<{ caseRef: string }[]> {
  return tx.query<{ caseRef: string }[]>(
    `SELECT case_ref AS "caseRef" FROM (
     SELECT a.case_ref FROM arrival a JOIN support_case s USING (case_ref)
     WHERE a.partner_id = ANY ($1) AND a.state <> 'called-off' AND ${IS_PARTNER_EXCLUDED}
     UNION ALL SELECT case_ref FROM confirmation WHERE partner_id = ANY ($1) AND ${IS_LIVE}
     UNION ALL SELECT k.case_ref FROM support_request r JOIN support_case s USING (case_ref, support_request_id)
       JOIN confirmation k ON k.case_ref = s.case_ref JOIN partner_place pl USING (partner_place_id)
     WHERE ${NEAR_RISK} AND k.${IS_LIVE}
     UNION ALL SELECT o.case_ref FROM offer o JOIN partner p USING (organisation) WHERE p.partner_id = ANY ($1) AND o.state IN ('open', 'silent')
     UNION ALL SELECT o.case_ref FROM support_request r JOIN offer o USING (support_request_id) JOIN partner_place pl USING (partner_place_id)
     WHERE ${NEAR_RISK} AND o.state IN ('open', 'silent')
     UNION ALL SELECT o.case_ref FROM partner_place pl JOIN offer o USING (partner_place_id) JOIN support_request r USING (support_request_id)
     WHERE ${SERVES_ELSEWHERE} AND o.state IN ('open', 'silent')
     ) found WHERE case_ref <> ALL ($3) LIMIT $2`,
    [partnerIds, limit, except],
  );
}
