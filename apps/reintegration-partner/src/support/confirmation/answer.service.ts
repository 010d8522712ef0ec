import { Injectable } from '@nestjs/common';
import { dayOf, messageOf, PartnerBarred, SupportDeclined } from '@safeguard/contracts';
import type { DeclineReason, ServiceCode } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { OtherEyes } from '@safeguard/messaging';
import { Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, Problem } from '@safeguard/platform';
import type { ToldDto } from '../arrival/arrival.dto.js';
import { CatalogueService } from '../../catalogue/catalogue.service.js';
import { ArrivalTimeService } from '../arrival-time/arrival-time.service.js';
import { requestPaused, SupportCaseService } from '../support-request/support-case.service.js';
import type { Ending } from '../support-request/support-case.service.js';
import type { ConfirmationRow, OfferRow, SupportCase } from '../support-request/support-case.js';
import {
  attentionCleared,
  callBackAwaited,
  callBackKey,
  doubtOver,
  reaffirmKey,
  supportConfirmed,
} from '../support-request/support-messages.js';
import { reaffirmed, validityOf } from '../support-request/validity.js';
import type { Validity } from '../support-request/validity.js';
import { SupportOutbox } from '../support-request/support-outbox.service.js';
import { recordAnswer } from './answer-record.service.js';
import { askedCase, caseOfRequest, neverAsked, refuseSuperseded, refuseUnseenDoubt } from './requested-case.service.js';
import type { Asked } from './requested-case.service.js';
import type { ConfirmationView, DeclineDto, ToldAgainDto, WithdrawalDto } from './confirmation.dto.js';
import { markAffirmed, markTold, recorderOf } from './confirmation.queries.js';
import { answering } from './on-behalf.service.js';

interface Reaffirmed {
  readonly supportRequestId: string;
  readonly state: 'standing' | 'awaiting-call-back';
  readonly validUntil: string;
}

/** Whoever gives this reason is out of the whole case, with all it has promised and all it is asked (docs/concepts/support.md#matching). */
const EXCLUDING = 'conflict-of-interest';

function takenBack(own: readonly ConfirmationRow[], reason: DeclineReason): Ending {
  const withdrawn = new Map(own.map(({ confirmationId }) => [confirmationId, reason]));
  return { ended: new Set(withdrawn.keys()), withdrawn };
}

const saidNo = ({ each, offer }: Asked, services: readonly ServiceCode[], reason: DeclineReason): SupportDeclined =>
  messageOf(SupportDeclined, {
    supportRequestId: each.requestId,
    version: offer.version + 1,
    caseRef: each.caseRef,
    revision: each.revision,
    partnerId: offer.partnerId,
    services: [...services],
    reason,
  });

/** A request names nobody: the partner cannot tell that another one is hers too, or her child's, and say so there. */
const keptFromRelated = ({ each, offer }: Asked): PartnerBarred =>
  messageOf(PartnerBarred, { caseRef: each.caseRef, partnerId: offer.partnerId });

/** A no, a change of mind, a "still there": everything a partner answers besides a yes. */
@Injectable()
export class AnswerService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly catalogues: CatalogueService,
    private readonly hours: ArrivalTimeService,
    private readonly outbox: SupportOutbox,
    private readonly eyes: OtherEyes,
    private readonly clock: Clock,
  ) {}

  /** Declines all or some of the services asked for; whoever is next is asked in the same transaction. */
  decline(caller: Caller, requestId: string, dto: DeclineDto): Promise<{ supportRequestId: string; declined: readonly string[] }> {
    return this.transactions.answer(caller, async (tx) => {
      const isExcluded = dto.reason === EXCLUDING;
      const { each, offer } = await askedCase(tx, this.cases, requestId, {
        ...answering(caller, dto.onBehalf),
        statesConflict: isExcluded,
      });
      const at = this.clock.now();
      const declined = isExcluded ? offer.services : (dto.services ?? offer.services);
      const own = each.confirmations.filter((confirmation) => confirmation.partnerId === offer.partnerId);
      if (!isExcluded) {
        await refuseSuperseded(tx, this.cases, each, requestId);
        refuseNotOpen(declined, offer, own);
      }
      const left = isExcluded ? [] : offer.services.filter((code) => !declined.includes(code));
      const held = isExcluded ? [] : own.flatMap((confirmation) => confirmation.services);
      const state = left.length > 0 ? (offer.state as 'open' | 'silent' | 'confirmed') : held.length > 0 ? 'confirmed' : 'declined';
      const services = left.length > 0 ? left : held.length > 0 ? held : offer.services;
      await this.cases.settle(tx, [{ offerId: offer.offerId, state, services, declineReason: dto.reason }], at);
      const no = saidNo({ each, offer }, declined, dto.reason);
      await this.outbox.add(tx, [no, ...(isExcluded ? [keptFromRelated({ each, offer })] : []), ...this.cases.cleared([offer], at)]);
      await this.replan(tx, each.caseRef, at, isExcluded ? takenBack(own, dto.reason) : {});
      await recordAnswer(tx, caller, 'support-request.decline', each, { reason: dto.reason, services: declined, told: dto.onBehalf }, at);
      // Whoever is out learns of no newer request.
      return { supportRequestId: isExcluded ? requestId : each.requestId, declined };
    });
  }

  /**
   * Takes back what this partner has confirmed, at any time; what it held is given back, and others are asked at once (T-05). A conflict of
   * interest needs no promise: whoever only stays with somebody abroad has none, and must be able to let go.
   */
  withdraw(caller: Caller, requestId: string, dto: WithdrawalDto): Promise<{ supportRequestId: string; withdrawn: readonly string[] }> {
    return this.transactions.answer(caller, async (tx) => {
      const isExcluded = dto.reason === EXCLUDING;
      const { each, offer } = await askedCase(tx, this.cases, requestId, {
        ...answering(caller, dto.onBehalf),
        statesConflict: isExcluded,
      });
      const at = this.clock.now();
      const own = isExcluded ? each.confirmations.filter(({ partnerId }) => partnerId === offer.partnerId) : ownConfirmations(each, offer);
      // Before others are sought: its last offer may name none of what it gives up, and would let it be asked for that.
      if (isExcluded) {
        await this.cases.settle(tx, [{ offerId: offer.offerId, state: 'withdrawn', declineReason: dto.reason }], at);
        // Where no promise ends, nothing else would tell intake to end its links and doubt its papers.
        const no = own.length === 0 ? [saidNo({ each, offer }, offer.services, dto.reason)] : [];
        await this.outbox.add(tx, [...no, keptFromRelated({ each, offer }), ...this.cases.cleared([offer], at)]);
      }
      await this.replan(tx, each.caseRef, at, takenBack(own, dto.reason));
      const confirmations = own.map(({ confirmationId }) => confirmationId);
      await recordAnswer(tx, caller, 'support-request.withdraw', each, { reason: dto.reason, confirmations, told: dto.onBehalf }, at);
      return { supportRequestId: isExcluded ? requestId : each.requestId, withdrawn: own.flatMap((confirmation) => confirmation.services) };
    });
  }

  /** "Still there" (docs/concepts/support.md): a confirmation given far ahead lapses without it. The partner itself says so. */
  async reaffirm(caller: Caller, requestId: string, seen?: string, inSameCommit?: (tx: Tx) => Promise<void>): Promise<Reaffirmed> {
    if (!caller.roles.includes('partner-coordinator')) throw neverAsked();
    return this.transactions.answer(caller, async (tx) => {
      const { each, offer } = await askedCase(tx, this.cases, requestId, { organisation: caller.organisation, onBehalfOf: null });
      if (each.paused) throw requestPaused();
      await refuseSuperseded(tx, this.cases, each, requestId);
      const own = ownConfirmations(each, offer);
      await refuseUnseenDoubt(tx, each, own, seen);
      await inSameCommit?.(tx);
      return this.affirm(tx, caller, { each, offer }, own);
    });
  }

  /**
   * The same, said by telephone or on paper by a partner without an account. For days that were moved it is a new promise, and counts
   * after the call-back of a second person as the first one did.
   */
  reaffirmFor(caller: Caller, requestId: string, confirmationId: string, { seen, ...told }: ToldAgainDto): Promise<Reaffirmed> {
    return this.transactions.answer(caller, async (tx) => {
      const each = await caseOfRequest(tx, this.cases, requestId);
      const confirmation = each?.confirmations.find((live) => live.confirmationId === confirmationId.toLowerCase());
      const offer = each?.offers.find((asked) => asked.partnerId === confirmation?.partnerId);
      if (each === undefined || confirmation === undefined || offer?.byLiaison !== true) throw neverAsked();
      if (each.paused) throw requestPaused();
      await refuseSuperseded(tx, this.cases, each, requestId);
      await refuseUnseenDoubt(tx, each, [confirmation], seen);
      return confirmation.state === 'standing'
        ? this.affirm(tx, caller, { each, offer }, [confirmation], told)
        : this.awaitCallBack(tx, caller, each, confirmation, told);
    });
  }

  private async awaitCallBack(tx: Tx, caller: Caller, each: SupportCase, promise: ConfirmationRow, told: ToldDto): Promise<Reaffirmed> {
    const at = this.clock.now();
    const { confirmationId, validUntil } = promise;
    const host = each.need.host === undefined ? undefined : each.authority;
    await markTold(tx, confirmationId, told, caller, at);
    await this.outbox.add(tx, [attentionCleared(reaffirmKey(confirmationId), at), callBackAwaited(promise, each.need.country, at, host)]);
    await recordAnswer(tx, caller, 'support-request.reaffirm', each, { confirmations: [confirmationId], told }, at);
    return { supportRequestId: each.requestId, state: 'awaiting-call-back', validUntil: new Date(validUntil).toISOString() };
  }

  private async affirm(
    tx: Tx,
    caller: Caller,
    { each, offer }: Asked,
    confirmations: readonly ConfirmationRow[],
    told?: ToldDto,
  ): Promise<Reaffirmed> {
    const at = this.clock.now();
    const validity = this.validityOf(each, at);
    const { validUntil } = validity;
    for (const confirmation of confirmations) {
      if (confirmation.state !== 'standing') {
        const standing = { ...confirmation, state: 'standing' as const, version: confirmation.version + 1 };
        await markAffirmed(tx, standing, validity, at, caller.userId);
        const heard = attentionCleared(callBackKey(confirmation.confirmationId), at);
        await this.outbox.add(tx, [supportConfirmed({ ...standing, caseRef: each.caseRef, validUntil }), heard]);
      } else {
        // The answer to a doubt is a new yes, and not the word of day 30.
        const next = confirmation.inDoubt
          ? validity
          : reaffirmed(validity, confirmation.reaffirmBy, at, this.catalogues.catalogue.confirmation);
        await markAffirmed(tx, confirmation, next, at, caller.userId);
      }
    }
    const ids = confirmations.map(({ confirmationId }) => confirmationId);
    await this.outbox.add(
      tx,
      confirmations.flatMap((promise) => [attentionCleared(reaffirmKey(promise.confirmationId), at), ...doubtOver(promise, at)]),
    );
    await this.counts(tx, each, at);
    await this.cases.noteSeen(tx, [offer.offerId]);
    // With which it can change its mind again, account or not.
    await this.cases.write(tx, [offer.offerId], 'kept', at);
    await recordAnswer(tx, caller, 'support-request.reaffirm', each, { confirmations: ids, told }, at);
    return { supportRequestId: each.requestId, state: 'standing', validUntil: validUntil.toISOString() };
  }

  private validityOf(each: SupportCase, at: Date): Validity {
    const [today, { window }] = [dayOf(at), this.cases.neededNow(each, at)];
    return validityOf(window ?? { earliest: today, latest: today }, at, this.catalogues.catalogue.confirmation);
  }

  /** The second person's call-back after an answer given by phone or on paper; from now on it counts. */
  async callBack(
    caller: Caller,
    requestId: string,
    confirmationId: string,
    seen?: string,
  ): Promise<Pick<ConfirmationView, 'confirmationId' | 'state'>> {
    // Asked before: no case stays locked while others think.
    const recorder = await this.transactions.run(caller, (tx) => recorderOf(tx, confirmationId));
    const isSecond = recorder === undefined || (await this.eyes.areTwo(recorder, caller));
    return this.transactions.answer(caller, async (tx) => {
      const each = await caseOfRequest(tx, this.cases, requestId);
      const at = this.clock.now();
      const confirmation = each?.confirmations.find((live) => live.confirmationId === confirmationId.toLowerCase());
      if (each === undefined || confirmation === undefined) throw neverAsked();
      if (each.paused) throw requestPaused();
      if (confirmation.state !== 'awaiting-call-back')
        throw new Problem('not-awaiting-call-back', 409, 'This confirmation is not waiting for a call-back.');
      await refuseSuperseded(tx, this.cases, each, requestId);
      // Who recorded it may have changed meanwhile: somebody was told that it stands for other days.
      if (!isSecond || recorder?.userId !== confirmation.recordedBy)
        throw new Problem('second-person', 409, 'A different liaison must make the call-back.');
      await refuseUnseenDoubt(tx, each, [confirmation], seen);
      const validity = this.validityOf(each, at);
      await markAffirmed(tx, { ...confirmation, state: 'standing' }, validity, at, caller.userId);
      await this.outbox.add(tx, [
        attentionCleared(callBackKey(confirmation.confirmationId), at),
        ...doubtOver(confirmation, at),
        supportConfirmed({ ...confirmation, caseRef: each.caseRef, validUntil: validity.validUntil }),
      ]);
      await this.counts(tx, each, at);
      const offerIds = each.offers.filter(({ partnerId }) => partnerId === confirmation.partnerId).map(({ offerId }) => offerId);
      await this.cases.noteSeen(tx, offerIds);
      await recordAnswer(tx, caller, 'support-request.call-back', each, { confirmationId: confirmation.confirmationId }, at);
      return { confirmationId: confirmation.confirmationId, state: 'standing' };
    });
  }

  /** A promise that counts from now on may end the alarm of lost support, and its partner may be the one who leads somebody that has left. */
  private async counts(tx: Tx, { caseRef, supportLost, phase }: SupportCase, at: Date): Promise<void> {
    if (supportLost || phase === 'departed') await this.replan(tx, caseRef, at);
    await this.hours.askLeads(tx, [caseRef], at);
  }

  private async replan(tx: Tx, caseRef: string, at: Date, ending: Ending = {}): Promise<void> {
    const fresh = (await this.cases.lock(tx, [caseRef])).get(caseRef);
    if (fresh !== undefined) await this.cases.replan(tx, [fresh], at, ending);
  }
}

function refuseNotOpen(declined: readonly ServiceCode[], offer: OfferRow, own: readonly ConfirmationRow[]): void {
  const notOffered = declined.filter((code) => !offer.services.includes(code));
  if (notOffered.length > 0)
    throw new Problem('not-offered', 409, 'This partner was not asked for these services.', { services: notOffered });
  const promised = declined.filter((code) => own.some((confirmation) => confirmation.services.includes(code)));
  if (promised.length > 0)
    throw new Problem('already-covered', 409, 'These services are already confirmed. Withdraw the confirmation instead of declining.', {
      services: promised,
    });
}

function ownConfirmations(each: SupportCase, offer: OfferRow): ConfirmationRow[] {
  const own = each.confirmations.filter((confirmation) => confirmation.partnerId === offer.partnerId);
  if (own.length === 0) throw new Problem('nothing-confirmed', 409, 'This partner has no active confirmation for this request.');
  return own;
}
