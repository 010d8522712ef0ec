import { isHousing } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import type { SupportNeed } from '../../catalogue/need/support-need.js';
import type { LiveConfirmation, OfferOnRecord } from './plan-request.js';

export const CASE_PHASES = ['open', 'approved', 'suspended', 'refused', 'withdrawn', 'departed'] as const;
export type CasePhase = (typeof CASE_PHASES)[number];

/** Nothing is asked and nothing kept any more. */
export const isClosed = (phase: CasePhase): boolean => phase === 'refused' || phase === 'withdrawn';

/**
 * Letters to a partner: a first request, a reminder, the authority's answer to what it asked; and, of what it has confirmed, one
 * with which it can say that it still stands, or take it back.
 */
export type LetterKind = 'offer' | 'reminder' | 'answer' | 'kept';

/** What a letter reports besides the state of the request. */
export type LetterNews = 'pause-ended' | 'arrival-time';

export interface OfferRow extends OfferOnRecord {
  readonly organisation: string;
  readonly placeId: string;
  readonly byLiaison: boolean;
  readonly version: number;
  /** AL-09 was raised for it. */
  readonly reminded: boolean;
  /** `hidden`: the request was paused before this partner was notified, so it cannot see it. */
  readonly pause: 'shown' | 'hidden' | null;
}

/**
 * Confirmations that hold places; the condition of their indexes too. One awaits the call-back of a second person, one was moved to
 * other days and awaits the partner's word.
 */
export const LIVE_STATES = ['standing', 'awaiting-call-back', 'moved'] as const;
export type LiveState = (typeof LIVE_STATES)[number];
export const IS_LIVE = `state IN (${LIVE_STATES.map((state) => `'${state}'`).join(', ')})`;

/** In SQL, of `confirmation k`: it is over, and whoever gave it stays with somebody abroad until another partner leads. */
export const GOES_ON = `(k.lead AND k.valid_until = k.ended_at AND EXISTS (SELECT FROM arrival s
  WHERE s.case_ref = k.case_ref AND s.partner_id = k.partner_id AND s.state <> 'called-off'))`;

/** In SQL, of `confirmation k`: its partner has somebody to answer for, by a promise or because it stays. */
export const HELD = `(k.${IS_LIVE} OR ${GOES_ON})`;

/** In SQL, of `offer o`: what of its partner's promises is in doubt, or null. One word answers for all of them, and a page shows only one. */
export const DOUBT = `(SELECT jsonb_build_object('services', jsonb_agg(DISTINCT code), 'seen',
    left(encode(sha256(string_agg(d.confirmation_id || '.' || d.times_doubted, ' ' ORDER BY d.confirmation_id)::bytea), 'hex'), 16))
  FROM confirmation d, unnest(d.services) AS code
  WHERE d.case_ref = o.case_ref AND d.partner_id = o.partner_id AND d.in_doubt AND d.${IS_LIVE} HAVING count(*) > 0)`;

export interface ConfirmationRow extends LiveConfirmation {
  readonly version: number;
  readonly requestId: string;
  readonly revision: number;
  readonly organisation: string;
  readonly byLiaison: boolean;
  readonly placeId: string;
  /** Of the request that it answered. */
  readonly adults: number;
  /** Of its place when it was given. */
  readonly siteId: string | null;
  /** Its place has another site now. Read with the promise: the directory in memory may be older than that. */
  readonly siteChanged: boolean;
  readonly lead: boolean;
  readonly state: LiveState;
  readonly validUntil: string;
  readonly reaffirmBy: string | null;
  /** Its ground has changed, and its partner has not said since that it stands. */
  readonly inDoubt: boolean;
  /** It holds places that may not be there. */
  readonly isShort: boolean;
  /** When the partner last said that it stands. */
  readonly affirmedAt: string;
  readonly recordedBy: string;
  /** On which the partner has said yes. */
  readonly conditions: readonly string[];
  /** Of one that leads: those about the hour on which others have said yes; null: there never were any. */
  readonly othersConditions: readonly string[] | null;
  /** The hour of arrival that the partner has accepted. */
  readonly acceptedArrivalAt: string | null;
}

/** Whoever meets and visits the person: a promise that does not count yet is none. */
export const isLeading = ({ lead, state }: Pick<ConfirmationRow, 'lead' | 'state'>): boolean => lead && state === 'standing';

/** In SQL, of `r."partnerId"`. Under a lock: a change of its account finds no row that is still being written (`apply_partner_change`). */
export const BY_LIAISON = `(SELECT p.has_account FROM partner p WHERE p.partner_id = r."partnerId" FOR SHARE) IS FALSE`;

/** A liaison speaks for the partner in this case: one of its offers went that way. */
export const isAskedByLiaison = ({ offers }: Pick<SupportCase, 'offers'>, partnerId: string | undefined): boolean =>
  offers.some((offer) => offer.partnerId === partnerId && offer.byLiaison);

/**
 * See docs/concepts/support.md: a bed was promised, and decided on, at one place. Whoever has left keeps it wherever it is: nobody else is
 * there in time.
 */
export const housesElsewhere = (
  { siteChanged, services }: Pick<ConfirmationRow, 'siteChanged' | 'services'>,
  { need, phase }: Pick<SupportCase, 'need' | 'phase'>,
): boolean => siteChanged && phase !== 'departed' && need.services.some(({ code }) => isHousing(code) && services.includes(code));

/** In SQL, of `support_case c`. */
export const IS_PAUSED = `(c.paused AND c.phase <> 'departed')`;

/** In SQL, of `support_request r`: the number that people see. */
export const REQUEST_NUMBER = 'coalesce(r.shared_number, r.request_number)::text';

/** A case under its row lock, with its current request, live confirmations and every offer ever made in it. */
export interface SupportCase {
  readonly caseRef: string;
  readonly authority: string;
  readonly revision: number;
  /** When intake recorded it; null: heard of before this was kept. */
  readonly revisedAt: Date | null;
  readonly phase: CasePhase;
  readonly requestId: string;
  readonly requestVersion: number;
  readonly requestNumber: string;
  /** The last country that a revision named. */
  readonly destination: string | null;
  /** Partners can read and confirm the request, but get no e-mail and no deadline. */
  readonly provisional: boolean;
  /** A legal bar or a hold may prevent the return: partners get no news and no deadline. */
  readonly paused: boolean;
  readonly supportLost: boolean;
  /** Every visit was made and found her safe, and nobody has raised a concern. */
  readonly endedWell?: boolean;
  /** The day on which she was met; until then, and at the latest, that on which the longest journey would end. null: she has not left. */
  readonly arrivesBy: string | null;
  /** Partners that the authority keeps from this case (docs/concepts/support.md). */
  readonly barred: readonly string[];
  readonly need: SupportNeed;
  readonly nobodyFor: readonly ServiceCode[];
  readonly partnersAsked: number;
  readonly confirmations: readonly ConfirmationRow[];
  readonly offers: readonly OfferRow[];
}

/** What other services are told of a promise, but for its validity. */
export type ToldPromise = Omit<
  ConfirmationRow,
  | 'validUntil'
  | 'reaffirmBy'
  | 'inDoubt'
  | 'isShort'
  | 'affirmedAt'
  | 'recordedBy'
  | 'state'
  | 'premises'
  | 'persons'
  | 'children'
  | 'adults'
  | 'placeId'
  | 'siteChanged'
> & { readonly caseRef: string };
