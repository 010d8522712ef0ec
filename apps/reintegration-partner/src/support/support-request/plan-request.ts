import type { DeclineReason, ServiceCode } from '@safeguard/contracts';
import type { AskedPartner, Match } from '../../matching/match-partners.js';
import { hasLeftOutside, isSameNeed } from '../../catalogue/need/support-need.js';
import type { SupportNeed } from '../../catalogue/need/support-need.js';
import { coverageGaps, uncoveredServices } from './coverage.js';
import type { ConfirmationScope } from './coverage.js';

export const OFFER_STATES = ['open', 'silent', 'confirmed', 'declined', 'withdrawn', 'released'] as const;
export type OfferState = (typeof OFFER_STATES)[number];

/** A partner that was asked for support in this case, and the state of its offer. */
export interface OfferOnRecord {
  readonly offerId: string;
  readonly partnerId: string;
  readonly services: readonly ServiceCode[];
  readonly state: OfferState;
  readonly declineReason: DeclineReason | null;
}

/** A confirmation that counts, or will after the call-back. */
export interface LiveConfirmation extends ConfirmationScope {
  readonly confirmationId: string;
  readonly partnerId: string;
}

export interface CaseOnRecord<C extends LiveConfirmation = LiveConfirmation, O extends OfferOnRecord = OfferOnRecord> {
  /** The need of the previous revision, or null for the first. */
  readonly need: SupportNeed | null;
  readonly confirmations: readonly C[];
  readonly offers: readonly O[];
}

export interface RequestPlan<C extends LiveConfirmation = LiveConfirmation, O extends OfferOnRecord = OfferOnRecord> {
  /** Confirmations that still cover the need. Their partners are not asked again. */
  readonly kept: readonly C[];
  /** Confirmations that no longer cover the place, dates or people. */
  readonly ended: readonly C[];
  /** Open offers that go on as they are. */
  readonly goingOn: readonly O[];
  /** Open offers that no longer need a reply. */
  readonly released: readonly O[];
  readonly asked: readonly AskedPartner[];
  /** Required services that are unconfirmed and have no suitable partner. */
  readonly nobodyFor: readonly ServiceCode[];
}

/** Finds the partners to ask for `wanted`, except those in `notAgain`. */
export type FindPartners = (need: SupportNeed, wanted: readonly ServiceCode[], notAgain: ReadonlySet<string>) => Match;

const isOpen = (offer: OfferOnRecord): boolean => offer.state === 'open';
export const isAnswerable = (offer: OfferOnRecord): boolean => offer.state === 'open' || offer.state === 'silent';

/** Plans a refused or withdrawn case, which keeps no confirmation and asks no partner. */
export function planClosed<C extends LiveConfirmation, O extends OfferOnRecord>(before: CaseOnRecord<C, O>): RequestPlan<C, O> {
  const released = before.offers.filter(isAnswerable);
  return { kept: [], ended: before.confirmations, goingOn: [], released, asked: [], nobodyFor: [] };
}

/**
 * Plans a case for a need (docs/concepts/support.md). Confirmations that still cover the need are kept, and the others end. A changed need
 * is requested again. For an unchanged need, only services without an open offer are requested. A partner that declined for a conflict of
 * interest is never asked again in this case. Other partners that declined are asked again once the need has changed.
 */
export function planRequest<C extends LiveConfirmation, O extends OfferOnRecord>(
  before: CaseOnRecord<C, O>,
  need: SupportNeed,
  find: FindPartners,
  /** Whether the partner may still receive these people at the offered place, which may have moved. */
  mayReceive: (offer: O) => boolean = () => true,
  /** Whether the partner can still honour its confirmation despite `gaps`. Its licence, its services or the people may have changed. */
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
  // A removal makes the same need urgent, so partners that have not replied are asked again.
  const isJustRemoved = before.need !== null && !hasLeftOutside(before.need) && hasLeftOutside(need);
  const counted = before.offers.filter((offer) => !isJustRemoved || !isAnswerable(offer) || offer.declineReason !== null);
  const beingAsked = new Set((isJustRemoved ? [] : goingOn).filter(isOpen).flatMap((offer) => offer.services));
  const wanted = uncovered.filter((code) => !beingAsked.has(code));
  const match = find(need, wanted, notAgain(counted, wanted, unchanged));
  const askedAgain = new Set(match.asked.map((partner) => partner.partnerId));
  const released = answerable.filter((offer) => !goingOn.includes(offer) && !askedAgain.has(offer.partnerId));
  return { kept, ended, goingOn, released, asked: match.asked, nobodyFor: match.nobodyFor };
}

/**
 * Returns the partners that must not be asked again. A partner that provides other services in the case, and declined none, may be asked
 * for `wanted`.
 */
function notAgain(offers: readonly OfferOnRecord[], wanted: readonly ServiceCode[], unchanged: boolean): Set<string> {
  const holdsOthers = ({ state, declineReason, services }: OfferOnRecord): boolean =>
    state === 'confirmed' && declineReason === null && !services.some((code) => wanted.includes(code));
  const settled = offers.filter(
    (offer) => offer.declineReason === 'conflict-of-interest' || (unchanged && offer.state !== 'released' && !holdsOthers(offer)),
  );
  return new Set(settled.map((offer) => offer.partnerId));
}

/** Counts the partners that are being asked or have confirmed, for `SupportRequested.partnersAsked`. */
export function partnersAsked(plan: RequestPlan): number {
  return new Set([...plan.kept, ...plan.goingOn, ...plan.asked].map((each) => each.partnerId)).size;
}
