import type { ConfirmationRow, OfferRow } from '../support-request/support-case.js';
import type { Reserved } from './reserve.js';
import type { BatchCase, AcceptedServices } from './take-answer.js';
import type { Answer } from './confirmation-checks.js';

/** A confirmation as it is stored. */
export interface ConfirmationWrite {
  readonly confirmationId: string;
  readonly caseRef: string;
  readonly requestId: string;
  readonly revision: number;
  readonly partnerId: string;
  readonly organisation: string;
  readonly byLiaison: boolean;
  readonly placeId: string;
  readonly siteId: string | null;
  readonly services: Answer['services'];
  readonly coversFrom: string;
  readonly coversTo: string;
  readonly country: string;
  readonly region: string | null;
  readonly persons: number;
  readonly children: number;
  readonly lead: boolean;
  readonly state: 'standing' | 'awaiting-call-back';
  readonly validUntil: string;
  readonly reaffirmBy: string | null;
  readonly dueAt: string;
  readonly caseworker: string | null;
  readonly alternate: string | null;
  readonly conditions: readonly string[];
  readonly recordedBy: string;
  readonly recordedPerson: string | null;
  readonly saidBy: string | null;
  readonly numberCalled: string | null;
  readonly channel: string;
  readonly document: string | null;
}

export type ReservationWrite = Reserved & { readonly reservationId: string; readonly confirmationId: string; readonly caseRef: string };

/** The details of a partner's reply besides its services and days. */
export interface AnswerDetails extends Answer {
  readonly caseworker: string | null;
  readonly alternate: string | null;
  readonly conditions: readonly string[];
  readonly onBehalf: {
    readonly saidBy: string;
    readonly channel: string;
    readonly numberCalled: string | null;
    readonly document: string | null;
  } | null;
}

/**
 * Builds a confirmation from a partner's reply. A reply given by phone or on paper counts after the call-back of a second person
 * (docs/concepts/support.md).
 */
export function confirmationOf(
  answer: AnswerDetails,
  offer: OfferRow & Pick<ConfirmationWrite, 'siteId'>,
  batchCase: BatchCase,
  taken: AcceptedServices,
  by: { readonly userId: string; readonly person?: string | undefined; readonly channel: string; readonly confirmationId: string },
): ConfirmationWrite {
  const { country, region, heads } = batchCase.need;
  const { onBehalf } = answer;
  return {
    confirmationId: by.confirmationId,
    caseRef: batchCase.caseRef,
    requestId: batchCase.requestId,
    revision: batchCase.revision,
    partnerId: offer.partnerId,
    organisation: offer.organisation,
    byLiaison: offer.byLiaison,
    placeId: offer.placeId,
    siteId: offer.siteId,
    services: taken.services,
    coversFrom: answer.coversFrom,
    coversTo: answer.coversTo,
    country: country ?? '',
    region,
    persons: heads.persons,
    children: heads.children,
    lead: taken.lead,
    state: onBehalf === null ? 'standing' : 'awaiting-call-back',
    validUntil: taken.validity.validUntil.toISOString(),
    reaffirmBy: taken.validity.reaffirmBy?.toISOString() ?? null,
    dueAt: taken.validity.dueAt.toISOString(),
    caseworker: answer.caseworker,
    alternate: answer.alternate,
    conditions: answer.conditions,
    recordedBy: by.userId,
    recordedPerson: by.person ?? null,
    saidBy: onBehalf?.saidBy ?? null,
    numberCalled: onBehalf?.numberCalled ?? null,
    channel: onBehalf?.channel ?? by.channel,
    document: onBehalf?.document ?? null,
  };
}

/** Returns the new confirmation in the form in which the case holds it. */
export function liveOf(write: ConfirmationWrite, adults: number, premises: readonly string[], at: Date): ConfirmationRow {
  return {
    ...write,
    adults,
    version: 1,
    premises,
    siteChanged: false,
    inDoubt: false,
    isShort: false,
    affirmedAt: at.toISOString(),
    acceptedArrivalAt: null,
    othersConditions: null,
  };
}
