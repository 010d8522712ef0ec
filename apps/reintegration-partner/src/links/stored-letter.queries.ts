import type { ServiceCode } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { Alarming } from '../support/arrival/arrival-condition.js';
import { GOES_ON, HELD } from '../support/support-request/support-case.js';
import type { LetterKind, LetterNews } from '../support/support-request/support-case.js';
import type { Journey } from './journey.js';

export interface LetterOnRecord {
  readonly journey: Journey;
  readonly offerId: string;
  readonly caseRef: string;
  readonly authority: string;
  readonly kind: LetterKind;
  readonly news: LetterNews | null;
  readonly organisation: string;
  readonly address: string | null;
  readonly languages: readonly string[];
  /** Its link may still answer: not used, not too old, and the offer it was written for is open, or the promise stands. */
  readonly open: boolean;
  /** It is merely too old, and was neither used nor revoked: a new link can be mailed in its place. */
  readonly isRenewable: boolean;
  /** The request has not been amended since the letter was written. */
  readonly isUnamended: boolean;
  /** Why it answers no more: what it was written for has been said, here or in another way. */
  readonly answered: boolean;
  /**
   * A later letter about the promise has arrived: its link was followed. That it was written is not enough: mail fails, and whoever holds
   * an old link can have one written.
   */
  readonly isSuperseded: boolean;
  /** Such a link is still unspent: the partner does not need this one to withdraw. */
  readonly hasOtherWay: boolean;
  /** Everything its partner holds for these people now, whatever it is asked besides. */
  readonly promised: readonly ServiceCode[];
}

/** Of `letter l` and `offer o`: written for this offer or an earlier amendment of it, and not for one that had ended in between. */
const IS_OF_OFFER = 'l.offered_at >= coalesce(o.open_since, o.offered_at)';
const IS_WANTED = `l.used_at IS NULL AND o.pause IS DISTINCT FROM 'hidden' AND CASE l.kind WHEN 'kept' THEN promised.live ELSE ${IS_OF_OFFER} AND o.state IN ('open', 'silent') END`;

/** A revoked link expires at its `offered_at`. */
export async function readLetter(tx: Tx, letterId: string, at: Date): Promise<LetterOnRecord | undefined> {
  const rows = await tx.query<LetterOnRecord[]>(
    `SELECT l.offer_id AS "offerId", l.kind, l.news, o.organisation, p.contact_email AS address, p.languages,
       o.case_ref AS "caseRef", (SELECT c.authority FROM support_case c WHERE c.case_ref = o.case_ref) AS authority,
       ${IS_WANTED} AND l.expires_at > $2 AND l.expires_at > l.offered_at AS open,
       ${IS_WANTED} AND l.expires_at <= $2 AND l.expires_at > l.offered_at AND p.contact_email IS NOT NULL AS "isRenewable",
       l.offered_at = o.offered_at AS "isUnamended",
       l.used_at IS NOT NULL OR CASE l.kind WHEN 'kept' THEN promised.withdrawn
         ELSE ${IS_OF_OFFER} AND o.state IN ('confirmed', 'declined', 'withdrawn') END AS answered,
       promised.services AS promised, later.arrived > 0 AS "isSuperseded", later.unspent > 0 AS "hasOtherWay",
       jsonb_build_object('arrivesAt', a.scheduled_arrival_at, 'timeZone', h.time_zone, 'state',
         CASE WHEN a.state <> 'called-off' AND promised.counts THEN 'left'
           WHEN a.state = 'called-off' AND a.partner_id = o.partner_id THEN 'called-off' END) AS journey
     FROM letter l JOIN offer o USING (offer_id) JOIN partner p USING (partner_id)
       LEFT JOIN arrival a ON a.case_ref = o.case_ref LEFT JOIN arrival_hour h ON h.case_ref = o.case_ref,
       -- Not by the offer: its partner may be asked for more meanwhile.
       LATERAL (SELECT coalesce(bool_or(${HELD}), false) AS live, coalesce(bool_or(k.state = 'withdrawn'), false) AS withdrawn,
           bool_or(k.state = 'standing' OR ${GOES_ON}) AS counts,
           coalesce(jsonb_agg(DISTINCT code) FILTER (WHERE ${HELD}), '[]') AS services
         FROM confirmation k, unnest(k.services) AS code WHERE k.case_ref = o.case_ref AND k.partner_id = o.partner_id) promised,
       -- All live equally long, so the later one ends later, unless it was ended.
       LATERAL (SELECT count(*) AS arrived, count(*) FILTER (WHERE n.used_at IS NULL) AS unspent FROM letter n
         WHERE n.offer_id = l.offer_id AND l.kind = 'kept' AND n.kind = 'kept' AND n.expires_at > l.expires_at
           AND coalesce(n.opened_at, n.used_at) IS NOT NULL) later
     WHERE l.letter_id = $1`,
    [letterId, at],
  );
  return rows[0];
}

export async function noteOpened(tx: Tx, letterId: string, at: Date): Promise<void> {
  await tx.query('UPDATE letter SET opened_at = $2 WHERE letter_id = $1 AND opened_at IS NULL', [letterId, at]);
}

/** Whether this was its first use; the row lock decides between two at the same moment. */
export async function useLetter(tx: Tx, letterId: string, at: Date): Promise<boolean> {
  const [rows] = await tx.query<[unknown[], number]>(
    'UPDATE letter SET used_at = $2 WHERE letter_id = $1 AND used_at IS NULL RETURNING letter_id',
    [letterId, at],
  );
  return rows.length === 1;
}

/** Whether the link was spent on this very alarm since then. That nobody came is a worry only once the arrival is confirmed. */
export async function hasRaised(tx: Tx, letterId: string, condition: Alarming, since: Date): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `SELECT FROM letter l JOIN offer o USING (offer_id) JOIN arrival a ON a.case_ref = o.case_ref JOIN concern c ON c.case_ref = o.case_ref
     WHERE l.letter_id = $1 AND c.recorded_by = 'link:' || l.letter_id AND c.recorded_at >= $3 AND ($2 = 'concern' OR a.state = 'confirmed')`,
    [letterId, condition, since],
  );
  return rows.length > 0;
}
