import type { OfferRow } from '../support-request/support-case.js';

export interface Answering {
  readonly organisation: string;
  /** For which partner a liaison answers; null: the caller answers for its own organisation. */
  readonly onBehalfOf: string | null;
  /** Heard once from whoever was asked, also where the offer is over: else that partner may be asked again, or for her child. */
  readonly statesConflict?: boolean;
}

/**
 * The offer this caller may answer: its own organisation's, or, for a liaison, that of a partner without an account. Null: there is
 * nothing here that the caller may see.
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
