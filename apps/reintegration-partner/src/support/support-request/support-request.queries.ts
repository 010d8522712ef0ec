import { NIL_UUID } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import type { Position, Tx } from '@safeguard/persistence';
import { IS_HOUR_ASKED, isOutsideDates } from '../arrival-time/arrival-time.js';
import type { AuthorityView, OfferedRequest } from './offer-view.js';
import { DOUBT, GOES_ON, IS_LIVE, IS_PAUSED, REQUEST_NUMBER } from './support-case.js';
import { NEED } from './support-case.queries.js';

/** Somebody is on the way, or did not come; the condition of an index too. */
const IS_AWAITED = `state IN ('expected', 'missed', 'not-met')`;

const promise = (state: string): string => `jsonb_build_object('confirmationId', k.confirmation_id, 'services', k.services,
  'coversFrom', k.covers_from, 'coversTo', k.covers_to, 'lead', k.lead, 'state', ${state}, 'validUntil', k.valid_until,
  'reaffirmBy', k.reaffirm_by, 'inDoubt', k.in_doubt AND k.${IS_LIVE}, 'doubt', ${DOUBT},
  'caseworker', k.caseworker, 'alternate', k.alternate, 'conditions', k.conditions)`;

/** Of `arrival_hour h`, for the lead of `confirmation k`. */
const HOUR_STATE = `CASE WHEN k.accepted_arrival_at = h.arrives_at THEN 'accepted'
  WHEN h.confirmation_id IS DISTINCT FROM k.confirmation_id THEN 'asked' WHEN h.refused THEN 'refused'
  WHEN h.told_to IS NOT NULL AND h.called_back_by IS NULL THEN 'awaiting-call-back' ELSE 'asked' END`;

/** Of `arrival_hour h` and `offer o`: the person has left, or nothing known rules out that they travel for this time. */
const HOUR_APPLIES = `(NOT is_approval_suspended(o.case_ref) AND (NOT ${isOutsideDates('o.support_request_id')} OR has_departed(o.case_ref)))`;

/** Of `offer o`: that partner has a promise in one of these states, or stays with somebody abroad until another partner leads. */
const hasPromise = (states: string): string => `EXISTS (SELECT FROM confirmation k
  WHERE k.case_ref = o.case_ref AND k.partner_id = o.partner_id AND (k.state IN (${states}) OR ${GOES_ON}))`;

/** Of several promises of one partner that one is shown about which something has to be done first. */
const MOST_PRESSING = `k.state = 'standing', k.state <> 'moved', NOT k.in_doubt, k.reaffirm_by, k.lead DESC, k.confirmation_id`;

const OFFERED = `SELECT r.support_request_id AS "requestId", ${REQUEST_NUMBER} AS "requestNumber", r.version, r.case_ref AS "caseRef",
    r.provisional, o.pause IS NOT NULL AS paused, o.arrives_at AS "bookedAt", o.arrival_zone AS "bookedZone", o.sent_terms AS "sentTerms", o.earlier_terms AS "earlierTerms",
    o.state, o.offered_at AS "offeredAt", o.answer_due_at AS "answerDueAt", o.partner_id AS "partnerId", o.services AS asked,
    ARRAY(SELECT unnest(k.services) FROM confirmation k WHERE k.case_ref = o.case_ref AND k.partner_id = o.partner_id AND k.${IS_LIVE}) AS promised,
    (SELECT p.name FROM partner p WHERE p.partner_id = o.partner_id) AS "partnerName",
    o.offer_id AS "offerId", ${NEED} AS need, coalesce(a.scheduled_arrival_at, a.departed_at) AS "scheduledArrivalAt",
    CASE WHEN o.state IN ('open', 'silent') THEN false ELSE has_departed(o.case_ref) END AS "hasLeft", ${hasPromise(`'standing'`)} AS "isConfirmed",
    CASE WHEN o.pause IS NULL AND ${hasPromise(`'standing'`)} THEN is_approval_suspended(o.case_ref) ELSE false END AS "travelSuspended",
    EXISTS (SELECT FROM arrival c WHERE c.case_ref = o.case_ref AND c.partner_id = o.partner_id AND c.state = 'called-off') AS "arrivalCalledOff",
    o.funding, (SELECT coalesce(jsonb_agg(jsonb_build_object('noteId', n.offer_note_id, 'kind', n.kind, 'question', n.question,
        'coversFrom', n.covers_from, 'coversTo', n.covers_to, 'persons', n.persons, 'askedAt', n.asked_at, 'answer', n.answer)
        ORDER BY n.asked_at, n.offer_note_id), '[]') FROM offer_note n WHERE n.offer_id = o.offer_id) AS notes,
    coalesce((SELECT ${promise('k.state')} FROM confirmation k WHERE k.case_ref = o.case_ref AND k.partner_id = o.partner_id AND k.${IS_LIVE}
        ORDER BY ${MOST_PRESSING} LIMIT 1),
      (SELECT ${promise(`'staying'`)} FROM confirmation k WHERE k.case_ref = o.case_ref AND k.partner_id = o.partner_id AND ${GOES_ON}
        ORDER BY k.ended_at DESC LIMIT 1)) AS confirmation,
    (SELECT jsonb_build_object('arrivesAt', h.arrives_at, 'timeZone', h.time_zone, 'othersConditions', coalesce(k.others_conditions, '{}'),
        'state', ${HOUR_STATE}, 'refusalId', CASE WHEN h.refused AND h.confirmation_id = k.confirmation_id THEN h.answer_id END)
      FROM arrival_hour h JOIN confirmation k USING (case_ref)
      WHERE h.case_ref = o.case_ref AND h.arrives_at IS NOT NULL AND k.partner_id = o.partner_id AND k.lead AND k.state = 'standing'
        AND ${HOUR_APPLIES}
        AND ${IS_HOUR_ASKED} AND (NOT h.is_first OR k.accepted_arrival_at = h.arrives_at OR NOT has_departed(o.case_ref))) AS "arrivalHour"
  FROM offer o JOIN support_request r USING (support_request_id) 
  LEFT JOIN arrival a ON a.case_ref = o.case_ref AND a.partner_id = o.partner_id AND a.${IS_AWAITED}`;

export type OfferedRow = OfferedRequest & { readonly offerId: string };

interface Which {
  /** null: of every partner that a liaison speaks for. */
  readonly organisation: string | null;
  readonly open: boolean;
  readonly arriving: boolean;
  /** Only those with a booked arrival from this time on; null: no such filter. */
  readonly bookedFrom: Date | null;
  /** Leaves out unanswered requests that are provisional or paused. */
  readonly sentOnly?: boolean;
  readonly caseRef: string | null;
}

const OPEN = `o.state IN ('open', 'silent')`;
/** An open offer without a deadline is provisional, or not sent yet. */
const OPEN_AND_SENT = `${OPEN} AND o.pause IS NULL AND (o.state = 'silent' OR o.due_at IS NOT NULL)`;
const PROMISED = `o.state = 'confirmed'`;
/** What was told by telephone waits for the call-back of another liaison, and what was moved or is in doubt for the partner's word. */
const AWAITED = `${PROMISED} AND o.pause IS NULL AND EXISTS (SELECT FROM confirmation k
  WHERE k.case_ref = o.case_ref AND k.partner_id = o.partner_id
    AND (k.state IN ('awaiting-call-back', 'moved') OR (k.state = 'standing' AND k.in_doubt)))`;

/** An hour of arrival waits for the word of whoever leads, or for its call-back; a changed one also while the person is on the way. */
const HOUR_AWAITED = `${PROMISED} AND o.pause IS NULL AND EXISTS (SELECT FROM confirmation k JOIN arrival_hour h USING (case_ref)
  WHERE k.case_ref = o.case_ref AND k.partner_id = o.partner_id AND k.lead AND k.state = 'standing' AND h.arrives_at IS NOT NULL
    AND ${IS_HOUR_ASKED} AND ${HOUR_STATE} IN ('asked', 'awaiting-call-back') AND ${HOUR_APPLIES}
    AND (NOT has_departed(k.case_ref) OR (NOT h.is_first AND EXISTS (SELECT FROM arrival w WHERE w.case_ref = k.case_ref AND w.${IS_AWAITED}))))`;

/** Once the person has left, the partner that awaits them finds the request under `arriving`. */
const BOOKED = `o.arrives_at IS NOT NULL AND ${hasPromise(`'standing'`)}
  AND NOT EXISTS (SELECT FROM arrival w WHERE w.case_ref = o.case_ref AND w.partner_id = o.partner_id AND w.state <> 'called-off')`;

/** Where the next page may lie: each part has an index in the order of the list, or is as small as what is under way. */
function partsOf({ organisation, open, arriving, bookedFrom, sentOnly = false }: Which): string[] {
  const of = (table: string): string => (organisation === null ? `${table}.by_liaison AND $1::text IS NULL` : `${table}.organisation = $1`);
  if (bookedFrom !== null) return [`offer o WHERE ${of('o')} AND ${BOOKED}`];
  if (arriving) {
    const shown = open ? `(${OPEN} OR (${AWAITED}) OR (${HOUR_AWAITED}))` : `(${OPEN} OR ${PROMISED})`;
    return [`arrival a JOIN offer o USING (case_ref, partner_id) WHERE a.${IS_AWAITED} AND ${of('a')} AND ${of('o')} AND ${shown}`];
  }
  const asked = sentOnly ? OPEN_AND_SENT : OPEN;
  return (open ? [asked, AWAITED, HOUR_AWAITED] : [asked, PROMISED]).map((which) => `offer o WHERE ${of('o')} AND ${which}`);
}

/** Only who was told the reference finds a request by it: whoever is merely asked must not learn that it is about this case. */
const OF_CASE = `o.case_ref = $5 AND ${hasPromise(`'standing', 'moved'`)}`;

/** Positions carry milliseconds. */
const ARRIVES_AT = `date_trunc('milliseconds', coalesce(a.scheduled_arrival_at, a.departed_at))`;

/** Requests offered to the caller; row-level security shows it no others. Of people on the way the next to arrive comes first. */
export function offeredRequests(tx: Tx, which: Which, after: Position | null, limit: number): Promise<OfferedRow[]> {
  const order = `${which.bookedFrom !== null ? 'o.arrives_at' : which.arriving ? ARRIVES_AT : 'o.offered_at'}, o.offer_id`;
  const ofCase = which.caseRef === null ? '$5::uuid IS NULL' : OF_CASE;
  const parts = partsOf(which).map(
    (part) => `(SELECT o.offer_id FROM ${part} AND ${ofCase} AND (${order}) > ($2::timestamptz, $3::uuid) ORDER BY ${order} LIMIT $4)`,
  );
  return tx.query<OfferedRow[]>(`${OFFERED} WHERE o.offer_id = ANY (ARRAY(${parts.join(' UNION ALL ')})) ORDER BY ${order} LIMIT $4`, [
    which.organisation,
    after?.at ?? which.bookedFrom ?? '-infinity',
    after?.id ?? NIL_UUID,
    limit,
    which.caseRef,
  ]);
}

/** As the system: the current amendment of the request that had this id. Another destination has another number, and is not followed. */
export async function currentAmendment(tx: Tx, requestId: string): Promise<string | undefined> {
  const rows = await tx.query<{ requestId: string }[]>(
    `SELECT r.support_request_id AS "requestId" FROM support_request old JOIN support_case c USING (case_ref)
       JOIN support_request r ON r.support_request_id = c.support_request_id
     WHERE old.support_request_id = $1 AND r.revision > old.revision AND r.shared_number = coalesce(old.shared_number, old.request_number)`,
    [requestId],
  );
  return rows[0]?.requestId;
}

export async function offeredRequest(tx: Tx, requestId: string, partnerId: string | null): Promise<OfferedRow[]> {
  const which = 'r.support_request_id = $1 AND ($2::uuid IS NULL OR o.partner_id = $2)';
  return tx.query<OfferedRow[]>(`${OFFERED} WHERE ${which} ORDER BY o.offer_id`, [requestId, partnerId]);
}

export async function requestsOfOffers(tx: Tx, offerIds: readonly string[]): Promise<OfferedRow[]> {
  return offerIds.length === 0 ? [] : tx.query<OfferedRow[]>(`${OFFERED} WHERE o.offer_id = ANY ($1)`, [offerIds]);
}

const IS_CURRENT = 'NOT EXISTS (SELECT FROM support_request n WHERE n.case_ref = r.case_ref AND n.revision > r.revision)';

export type AuthorityRow = Omit<AuthorityView, 'number'> & { readonly requestNumber: string };

const OF_AUTHORITY = `SELECT r.support_request_id AS "supportRequestId", r.case_ref AS "caseRef", r.revision, r.version,
    ${REQUEST_NUMBER} AS "requestNumber", r.provisional,
    EXISTS (SELECT FROM support_case c WHERE c.case_ref = r.case_ref AND ${IS_PAUSED} AND c.phase NOT IN ('refused', 'withdrawn')) AS paused,
    (SELECT coalesce(c.send_at, (SELECT min(o.notify_at) FROM offer o WHERE o.case_ref = c.case_ref AND o.state IN ('open', 'confirmed')))
      FROM support_case c WHERE c.case_ref = r.case_ref AND c.support_request_id = r.support_request_id
        AND c.phase NOT IN ('refused', 'withdrawn') AND NOT ${IS_PAUSED}) AS "notifyAt",
    ${IS_CURRENT} AS current, r.country, r.region,
    CASE WHEN r.earliest IS NULL THEN NULL ELSE jsonb_build_object('earliest', r.earliest, 'latest', r.latest) END AS "travelWindow",
    r.services, r.partners_asked AS "partnersAsked", r.nobody_for AS "nobodyFor", r.created_at AS "createdAt"
  FROM support_request r`;

/** Requests of the caller's authority, or of all for a monitor; newest last. */
export function requestsOfAuthority(
  tx: Tx,
  filter: { readonly authority: string | null; readonly caseRef: string | null; readonly openOnly: boolean; readonly currentOnly: boolean },
  after: Position | null,
  limit: number,
): Promise<AuthorityRow[]> {
  return tx.query<AuthorityRow[]>(
    `${OF_AUTHORITY} WHERE ($1::text IS NULL OR r.authority = $1) AND ($2::uuid IS NULL OR r.case_ref = $2)
       -- Not EXISTS: beside an OR, all open offers would be read before the first request.
       AND (NOT $3 OR (r.nobody_for <> '{}' AND (SELECT c.support_request_id = r.support_request_id
           AND c.phase NOT IN ('refused', 'withdrawn') FROM support_case c WHERE c.case_ref = r.case_ref))
         OR (SELECT true FROM offer o WHERE o.support_request_id = r.support_request_id AND ${OPEN} LIMIT 1))
       ${filter.currentOnly ? `AND ${IS_CURRENT}` : ''}
       AND (r.created_at, r.support_request_id) > ($4::timestamptz, $5::uuid)
     ORDER BY r.created_at, r.support_request_id LIMIT $6`,
    [filter.authority, filter.caseRef, filter.openOnly, after?.at ?? '-infinity', after?.id ?? NIL_UUID, limit],
  );
}

export function requestOfAuthority(tx: Tx, requestId: string): Promise<AuthorityRow[]> {
  return tx.query<AuthorityRow[]>(`${OF_AUTHORITY} WHERE r.support_request_id = $1`, [requestId]);
}

export interface ConfirmedBy {
  readonly partnerName: string;
  readonly services: readonly ServiceCode[];
}

/** As the system: the partners whose confirmations count in this case. */
export function confirmedBy(tx: Tx, caseRef: string): Promise<ConfirmedBy[]> {
  return tx.query(
    `SELECT p.name AS "partnerName", k.services FROM confirmation k JOIN partner p USING (partner_id)
     WHERE k.case_ref = $1 AND k.state = 'standing' ORDER BY k.lead DESC, k.confirmed_at`,
    [caseRef],
  );
}
