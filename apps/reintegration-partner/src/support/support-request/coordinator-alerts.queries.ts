import { ALERTS } from '@safeguard/contracts';
import type { AttentionCleared, AttentionRaised } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { numberOf } from './offer-view.js';
import { REQUEST_NUMBER } from './support-case.js';
import { partnerAudience, attentionCleared, attentionRaised } from './support-messages.js';

const OFFERS = 'offer o JOIN partner p USING (partner_id) JOIN support_request r USING (support_request_id)';
/** An SQL expression for an offer's alert code, or null if a letter is enough. An emergency bed cannot wait until a letter is read. */
const CODE = `CASE WHEN r.host @> '{"emergency": true}' THEN 'AL-95' WHEN p.contact_email IS NULL THEN 'AL-84' END`;

interface OfferAlert {
  readonly offerId: string;
  readonly code: 'AL-84' | 'AL-95';
}

const keyOf = ({ code, offerId }: OfferAlert): string => `${code}:${offerId}`;

interface Asked extends OfferAlert {
  readonly requestNumber: string;
  readonly requestId: string;
  readonly partnerId: string;
  readonly organisation: string;
  readonly byLiaison: boolean;
  readonly authority: string;
  readonly country: string | null;
  readonly dueAt: Date;
}

/**
 * Builds alerts for emergency beds, and for partners that have no address for letters. The alerts name no case. Their reasons are the
 * request's number, its id and the partner's id, from which the console builds a link.
 */
export async function alertCoordinators(tx: Tx, offerIds: readonly string[], at: Date): Promise<AttentionRaised[]> {
  if (offerIds.length === 0) return [];
  const asked = await tx.query<Asked[]>(
    `SELECT o.offer_id AS "offerId", ${CODE} AS code, o.organisation, o.by_liaison AS "byLiaison", r.authority, r.country,
       o.answer_due_at AS "dueAt", ${REQUEST_NUMBER} AS "requestNumber", r.support_request_id AS "requestId", p.partner_id AS "partnerId"
     FROM ${OFFERS}
     WHERE o.offer_id = ANY ($1) AND ${CODE} IS NOT NULL AND o.pause IS NULL AND o.state IN ('open', 'silent')
       AND NOT r.provisional AND NOT o.withheld`,
    [offerIds],
  );
  return asked.map(({ offerId, code, authority, country, dueAt, requestNumber, requestId, partnerId, ...partner }) =>
    attentionRaised(
      {
        code,
        severity: ALERTS[code].severity,
        dedupeKey: keyOf({ code, offerId }),
        caseRef: null,
        authority,
        country,
        dueAt,
        audience: partnerAudience(partner),
        reasons: [numberOf(requestNumber), requestId, partnerId],
      },
      at,
    ),
  );
}

/** Closes the coordinator alerts of offers that have been replied to, released or paused. */
export async function endCoordinatorAlerts(tx: Tx, offers: readonly { readonly offerId: string }[], at: Date): Promise<AttentionCleared[]> {
  if (offers.length === 0) return [];
  const over = await tx.query<OfferAlert[]>(
    `SELECT o.offer_id AS "offerId", ${CODE} AS code FROM ${OFFERS}
     WHERE o.offer_id = ANY ($1) AND ${CODE} IS NOT NULL AND (o.pause IS NOT NULL OR o.state NOT IN ('open', 'silent'))`,
    [offers.map(({ offerId }) => offerId)],
  );
  return over.map((alert) => attentionCleared(keyOf(alert), at));
}

/** Updates the alerts after a change of address: open requests are now announced by letter, or by alert if the address was removed. */
export async function followAddress(tx: Tx, partnerId: string, at: Date): Promise<(AttentionRaised | AttentionCleared)[]> {
  const open = await tx.query<{ offerId: string; isMailed: boolean }[]>(
    `SELECT o.offer_id AS "offerId", p.contact_email IS NOT NULL AS "isMailed" FROM ${OFFERS}
     WHERE o.partner_id = $1 AND o.state IN ('open', 'silent')`,
    [partnerId],
  );
  const ids = open.map(({ offerId }) => offerId);
  return open[0]?.isMailed === true
    ? ids.map((offerId) => attentionCleared(keyOf({ code: 'AL-84', offerId }), at))
    : alertCoordinators(tx, ids, at);
}
