import type { DeclineReason, ServiceCode } from '@safeguard/contracts';
import type { AskedPartner, Match } from '../../matching/match-partners.js';
import { hasLeftOutside, isSameNeed } from '../../catalogue/need/support-need.js';
import type { SupportNeed } from '../../catalogue/need/support-need.js';
import { coverageGaps, uncoveredServices } from './coverage.js';
import type { Undertaking } from './coverage.js';

export const OFFER_STATES = ['open', 'silent', 'confirmed', 'declined', 'withdrawn', 'released'] as const;
export type OfferState = (typeof OFFER_STATES)[number];

/** A partner that was asked in this case, and what became of it. */
export interface OfferOnRecord {
  readonly offerId: string;
  readonly partnerId: string;
  readonly services: readonly ServiceCode[];
  readonly state: OfferState;
  readonly declineReason: DeclineReason | null;
}

/** A confirmation that counts, or will after the call-back. */
export interface LiveConfirmation extends Undertaking {
  readonly confirmationId: string;
  readonly partnerId: string;
}

export interface CaseOnRecord<C extends LiveConfirmation = LiveConfirmation, O extends OfferOnRecord = OfferOnRecord> {
  /** Need of the revision before; null: this is the first. */
  readonly need: SupportNeed | null;
  readonly confirmations: readonly C[];
  readonly offers: readonly O[];
}

export interface RequestPlan<C extends LiveConfirmation = LiveConfirmation, O extends OfferOnRecord = OfferOnRecord> {
  /** Confirmations that still cover: whoever gave them is not asked again. */
  readonly kept: readonly C[];
  /** Confirmations that cover place, date or people no more. */
  readonly ended: readonly C[];
  /** Open offers that go on as they are. */
  readonly goingOn: readonly O[];
  /** Open offers nobody need answer any more. */
  readonly released: readonly O[];
  readonly asked: readonly AskedPartner[];
  /** Required, not confirmed, and no suitable partner for it. */
  readonly nobodyFor: readonly ServiceCode[];
}

/** Finds whom to ask for `wanted` among those not in `notAgain`. */
export type FindPartners = (need: SupportNeed, wanted: readonly ServiceCode[], notAgain: ReadonlySet<string>) => Match;

const isOpen = (offer: OfferOnRecord): boolean => offer.state === 'open';
export const isAnswerable = (offer: OfferOnRecord): boolean => offer.state === 'open' || offer.state === 'silent';

/** A case that is refused or withdrawn: nothing is asked, nothing is kept. */
export function planClosed<C extends LiveConfirmation, O extends OfferOnRecord>(before: CaseOnRecord<C, O>): RequestPlan<C, O> {
  const released = before.offers.filter(isAnswerable);
  return { kept: [], ended: before.confirmations, goingOn: [], released, asked: [], nobodyFor: [] };
}

/**
 * What a need does to a case (docs/concepts/support.md): confirmations that still cover stay, the others end; a changed
 * need is asked anew, an unchanged one only for what nobody is being asked for. A partner that declined for a conflict of interest
 * is never asked again in this case; the others are, once the need has changed.
 */
export function planRequest<C extends LiveConfirmation, O extends OfferOnRecord>(
  before: CaseOnRecord<C, O>,
  need: SupportNeed,
  find: FindPartners,
  /** The partner may still receive these people where it was asked to: it may have moved since. */
  mayReceive: (offer: O) => boolean = () => true,
  /** The partner can still give what it promised, for all its `gaps`: its licence, its services or the people may have changed since. */
  canKeep: (confirmation: C, gaps: readonly string[]) => boolean = (_, gaps) => gaps.length === 0,
): RequestPlan<C, O> {
  const kept = before.confirmations.filter((confirmation) => canKeep(confirmation, coverageGaps(confirmation, need)));
  const ended = before.confirmations.filter((confirmation) => !kept.includes(confirmation));
  const uncovered = uncoveredServices(need, kept);
  const answerable = before.offers.filter(isAnswerable);
  if (uncovered.length === 0) return { kept, ended, goingOn: [], released: answerable, asked: [], nobodyFor: [] };
  const unchanged = before.need !== null && isSameNeed(before.need, need);
  const mayGoOn = (offer: O): boolean => mayReceive(offer) && offer.services.some((code) => uncovered.includes(code));
  const goingOn = unchanged ? answerable.filter(mayGoOn) : [];
  // A removal makes the same need urgent: whoever has not answered is asked anew.
  const isJustRemoved = before.need !== null && !hasLeftOutside(before.need) && hasLeftOutside(need);
  const counted = before.offers.filter((offer) => !isJustRemoved || !isAnswerable(offer) || offer.declineReason !== null);
  const beingAsked = new Set((isJustRemoved ? [] : goingOn).filter(isOpen).flatMap((offer) => offer.services));
  const wanted = uncovered.filter((code) => !beingAsked.has(code));
  const match = find(need, wanted, notAgain(counted, wanted, unchanged));
  const askedAgain = new Set(match.asked.map((partner) => partner.partnerId));
  const released = answerable.filter((offer) => !goingOn.includes(offer) && !askedAgain.has(offer.partnerId));
  return { kept, ended, goingOn, released, asked: match.asked, nobodyFor: match.nobodyFor };
}

/** Who has had its say. A partner that holds other services of the case, and declined none, may be asked for what is `wanted`. */
function notAgain(offers: readonly OfferOnRecord[], wanted: readonly ServiceCode[], unchanged: boolean): Set<string> {
  const holdsOthers = ({ state, declineReason, services }: OfferOnRecord): boolean =>
    state === 'confirmed' && declineReason === null && !services.some((code) => wanted.includes(code));
  const settled = offers.filter(
    (offer) => offer.declineReason === 'conflict-of-interest' || (unchanged && offer.state !== 'released' && !holdsOthers(offer)),
  );
  return new Set(settled.map((offer) => offer.partnerId));
}

/** `SupportRequested.partnersAsked`: who is asked now or has said yes; 0 = nobody. */
export function partnersAsked(plan: RequestPlan): number {
  return new Set([...plan.kept, ...plan.goingOn, ...plan.asked].map((each) => each.partnerId)).size;
}
