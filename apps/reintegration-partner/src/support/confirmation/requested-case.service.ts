import { asSystem } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { NotFoundOrDenied, Problem } from '@safeguard/platform';
import { isSameNeed } from '../../catalogue/need/support-need.js';
import type { SupportCaseService } from '../support-request/support-case.service.js';
import type { ConfirmationRow, OfferRow, SupportCase } from '../support-request/support-case.js';
import { answerableOffer } from './answer-access.js';
import type { Answering } from './answer-access.js';
import { caseOfRequests, claimOffer, isDoubtSeen } from './confirmation.queries.js';

export interface Asked {
  readonly each: SupportCase;
  readonly offer: OfferRow;
}

export const requestNotFound = (): NotFoundOrDenied =>
  new NotFoundOrDenied('The support request was not found, or your organisation is not being asked for it.');

/** Locks and returns the case of a request, or undefined if there is none. */
export async function caseOfRequest(tx: Tx, cases: SupportCaseService, requestId: string): Promise<SupportCase | undefined> {
  const id = requestId.toLowerCase();
  const caseRef = (await asSystem(tx, () => caseOfRequests(tx, [id]))).get(id);
  return caseRef === undefined ? undefined : (await cases.lock(tx, [caseRef])).get(caseRef);
}

/** Locks and returns the case with the offer that the caller may reply to. Throws `not-found` (404) if there is no such offer. */
export async function askedCase(tx: Tx, cases: SupportCaseService, requestId: string, who: Answering): Promise<Asked> {
  const each = await caseOfRequest(tx, cases, requestId);
  const offer = each === undefined ? null : answerableOffer(each.offers, who);
  if (each === undefined || offer === null) throw requestNotFound();
  // The database hides ended offers from a partner.
  if (who.statesConflict !== true && !(await claimOffer(tx, offer.offerId))) throw requestNotFound();
  return { each, offer };
}

/** Throws `request-superseded` (412) if the case's needs now differ from those in this request. */
export async function refuseSuperseded(tx: Tx, cases: SupportCaseService, each: SupportCase, requestId: string): Promise<void> {
  if (each.requestId === requestId.toLowerCase()) return;
  const asked = await asSystem(tx, () => cases.needOf(tx, requestId));
  if (asked !== null && isSameNeed(asked, each.need)) return;
  throw new Problem('request-superseded', 412, 'The request has been amended. Read the amendment named in `current`, and answer that.', {
    current: each.requestId,
  });
}

/** Throws `doubt-not-seen` (412) if a partner's reply would resolve a doubt about its confirmations that the partner has not seen. */
export async function refuseUnseenDoubt(
  tx: Tx,
  each: SupportCase,
  confirmations: readonly ConfirmationRow[],
  seen?: string,
): Promise<void> {
  const doubted = confirmations.find(({ inDoubt }) => inDoubt);
  if (doubted === undefined || (await isDoubtSeen(tx, each.caseRef, doubted.partnerId, seen))) return;
  const detail = 'The request has changed since it was confirmed. Read it again, and send its `confirmation.doubt.seen` with your answer.';
  throw new Problem('doubt-not-seen', 412, detail, { current: each.requestId });
}
