import { isDeepStrictEqual } from 'node:util';
import type { DisclosedLeg } from '../journey/itinerary.js';
import { plain, unconfirmedLegs } from './receivers.js';
import type { ReceiverState, Reception } from './receivers.js';

export const RECEPTION_QUESTIONS = ['receiver', 'place'] as const;
/** `receiver`: somebody other than the confirming partner meets the person. `place`: the arrival point has changed. */
export type ReceptionQuestion = (typeof RECEPTION_QUESTIONS)[number];

/** What one return's partners must accept or be told about one version of a journey. It is stored in the clear for the database guard. */
export interface ReceptionTerms {
  /** Null if the journey was booked before contacts were compared with the partners. */
  readonly toAccept: readonly ReceptionQuestion[] | null;
  /** The first journey version for which the lead partner's reply counts. Null if there is nothing to accept. */
  readonly toAcceptSince: number | null;
  /** The first version for which a call to a partner counts. */
  readonly legsSince: number;
}

/** What a journey still needs from one return's partners. */
export interface ReceptionStatus extends Pick<ReceptionTerms, 'toAccept'> {
  /** Null if there is nothing to accept. */
  readonly state: ReceiverState | null;
  /** The ids of the partners without an account that were not telephoned. */
  readonly toCall: readonly string[];
}

/** The return's latest booking, on any journey. */
export interface FormerBooking extends ReceptionTerms {
  /** Whether this booking is the previous version of the journey that is being saved. */
  readonly isPreviousVersion: boolean;
  /** Undefined if the legs cannot be decrypted. */
  readonly legs: readonly DisclosedLeg[] | undefined;
}

const inDestination = (legs: readonly DisclosedLeg[]): DisclosedLeg[] =>
  legs.filter(({ toCountry }) => toCountry === legs.at(-1)?.toCountry);

const arrivalPoints = (legs: readonly DisclosedLeg[]): string[] => inDestination(legs).map(({ to }) => plain(to));

const receivers = (legs: readonly DisclosedLeg[]): unknown[] =>
  inDestination(legs).map(({ contact: { name, organisation, phone } }) => [name, organisation, phone]);

/** Converts legs to plain objects for comparison, because a request's legs are class instances and stored legs are not. */
const asStored = (legs: readonly DisclosedLeg[]): unknown => JSON.parse(JSON.stringify(legs));

/**
 * Whether every contact in the destination country is known to be a confirming partner. If no partner provides reception, the lead partner
 * counts as the receiving partner.
 */
export function isMetByPartners(legs: readonly DisclosedLeg[], reception: Reception | undefined): boolean {
  const receiving = reception?.receiving ?? reception?.lead;
  return reception !== undefined && receiving != null && unconfirmedLegs(legs, { ...reception, receiving }).length === 0;
}

/**
 * Returns one return's reception terms for a new journey version. An acceptance remains valid while the receivers and arrival points are
 * unchanged, and a recorded call while the legs are unchanged. A changed arrival point needs acceptance even if the journey was cancelled
 * and booked again.
 */
export function receptionTerms(
  { legs, version }: { readonly legs: readonly DisclosedLeg[]; readonly version: number },
  reception: Reception | undefined,
  former: FormerBooking | undefined,
): ReceptionTerms {
  const previous = former?.isPreviousVersion === true ? former : undefined;
  const keeps = (part: (of: readonly DisclosedLeg[]) => unknown, of: FormerBooking | undefined): of is FormerBooking =>
    of?.legs !== undefined && isDeepStrictEqual(part(legs), part(of.legs));
  // While the directory returns no names, contacts that matched a partner before still count as matching.
  const stillMatches =
    reception?.receiving?.name === null && keeps(receivers, previous) && previous.toAccept?.includes('receiver') === false;
  const isSameCountry = former !== undefined && (former.legs ?? legs).at(-1)?.toCountry === legs.at(-1)?.toCountry;
  const asks: Record<ReceptionQuestion, boolean> = {
    receiver: legs.some(({ contact }) => contact.reason != null) || !(stillMatches || isMetByPartners(legs, reception)),
    place: isSameCountry && (former.toAccept?.includes('place') === true || !keeps(arrivalPoints, former)),
  };
  const toAccept = RECEPTION_QUESTIONS.filter((question) => asks[question]);
  const isSameQuestion =
    keeps(arrivalPoints, previous) && (!asks.receiver || (keeps(receivers, previous) && previous.toAccept?.includes('receiver') === true));
  return {
    toAccept,
    toAcceptSince: toAccept.length === 0 ? null : ((isSameQuestion ? previous.toAcceptSince : null) ?? version),
    legsSince: keeps(asStored, previous) ? previous.legsSince : version,
  };
}
