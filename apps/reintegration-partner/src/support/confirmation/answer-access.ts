import type { OfferRow } from '../support-request/support-case.js';

export interface Answering {
  readonly organisation: string;
  /** The partner for which a liaison replies, or null if the caller replies for their own organisation. */
  readonly onBehalfOf: string | null;
  /**
   * Whether the reply declares a conflict of interest. This is accepted once from any partner that was asked, even after its offer ended.
   * Otherwise the partner might be asked again, for the person or their child.
   */
  readonly statesConflict?: boolean;
}

/**
 * Returns the offer that the caller may reply to: their own organisation's offer or, for a liaison, the offer of a partner without an
 * account. Returns null if the caller may see no such offer.
 */
export function answerableOffer<O extends OfferRow>(
  offers: readonly O[],
  { organisation, onBehalfOf, statesConflict }: Answering,
): O | null {
  const offer =
    onBehalfOf === null
      ? offers.find((each) => each.organisation === organisation)
      : offers.find((each) => each.byLiaison && each.partnerId === onBehalfOf);
  if (offer?.pause === 'hidden') return null;
  if (statesConflict === true && offer !== undefined && offer.declineReason !== 'conflict-of-interest') return offer;
  return offer !== undefined && ['open', 'silent', 'confirmed'].includes(offer.state) ? offer : null;
}
