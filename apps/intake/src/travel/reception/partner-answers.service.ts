import { Injectable } from '@nestjs/common';
import type { Act, Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { invalidField, Problem } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import type { ActDetails } from '../../case/act/act.service.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import { TransferGrounds } from '../../case/transfer-ground/transfer-ground.service.js';
import type { CaseAnswer } from '../../case/act/case-act.service.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { JourneyService } from '../journey/journey.service.js';
import type { TakenJourney } from '../journey/journey.service.js';
import { partnersToCall, receptionOf } from './receivers.js';
import type { AboutJourneyDto, PartnerCallDto, ReceiverAnswerDto } from './reception.dto.js';
import { ReceptionService } from './reception.service.js';

type Recorded = { readonly actId: string } & CaseAnswer;

interface Answering {
  readonly caller: Caller;
  readonly right: Act;
  readonly confirmationId: string;
  readonly details?: ActDetails;
}

function journeyAsRead(journeys: readonly TakenJourney[], { journeyId, version }: AboutJourneyDto): TakenJourney {
  const journey = journeys.find((each) => each.journeyId === journeyId.toLowerCase());
  if (journey?.version !== version)
    throw new Problem('version-changed', 412, 'The journey has changed since you read it. Reload it and try again.');
  return journey;
}

/** Records what partners say about a booked journey: in their own console, or to an officer on the telephone. */
@Injectable()
export class PartnerAnswersService {
  constructor(
    private readonly cases: CaseActService,
    private readonly acts: ActService,
    private readonly journeys: JourneyService,
    private readonly reception: ReceptionService,
    private readonly grounds: TransferGrounds,
  ) {}

  /**
   * Records whether the lead partner accepts another receiver or a new arrival point. Throws `not-leading` (403) or `version-changed`
   * (412).
   */
  answer(caller: Caller, caseRef: string, dto: ReceiverAnswerDto): Promise<Recorded> {
    const right = 'handover.answer-receiver';
    return this.cases.perform(caller, { caseRef, right }, async (tx, snapshot, now) => {
      const lead = snapshot.confirmations.find((each) => each.lead && each.organisation === caller.organisation);
      if (lead === undefined)
        throw new Problem('not-leading', 403, 'Only the lead partner can accept another receiver or a new arrival point.');
      const journey = journeyAsRead(await this.journeys.takenBy(tx, snapshot.returnId), dto);
      if (!(await this.isAsked(tx, snapshot, journey)))
        throw invalidField('#/journeyId', 'other-receiver', 'must be a journey with another receiver or a new arrival point');
      const actId = await this.recordAnswer(tx, snapshot, journey, dto.answer, { caller, right, confirmationId: lead.confirmationId });
      await this.reception.alertWhileUnaccepted(tx, [snapshot], journey.journeyId, now);
      return { result: { actId } };
    });
  }

  /** Records an officer's call to a partner that has no account and so cannot read the handover. Throws `version-changed` (412). */
  call(caller: Caller, caseRef: string, dto: PartnerCallDto): Promise<Recorded> {
    const right = 'handover.call';
    const { result, spokeTo, receiver } = dto;
    return this.cases.perform(caller, { caseRef, right }, async (tx, snapshot, now) => {
      const toCall = partnersToCall(receptionOf(await this.reception.partners(tx, snapshot.caseRef)));
      const partner = toCall.find(({ partnerId }) => partnerId === dto.partnerId.toLowerCase());
      if (partner === undefined)
        throw invalidField('#/partnerId', 'partner-to-call', 'must be the lead or receiving partner, and have no account');
      if (result === 'passed-on' && spokeTo == null) throw invalidField('#/spokeTo', 'required', 'must say who took the call');
      const journey = journeyAsRead(await this.journeys.takenBy(tx, snapshot.returnId), dto);
      if (receiver != null && (result !== 'passed-on' || !partner.lead || !(await this.isAsked(tx, snapshot, journey))))
        throw invalidField(
          '#/receiver',
          'other-receiver',
          'is allowed only if you reached the lead partner and the journey has another receiver or a new arrival point',
        );
      const { journeyId, version } = journey;
      const { confirmationId } = partner;
      const { actId } = await this.acts.record(tx, snapshot, {
        kind: 'call-partner',
        caller,
        right,
        details: { channel: 'phone' },
        ...(spokeTo != null && { reasons: spokeTo }),
        payload: { journeyId, version, confirmationId, result },
        ...(result === 'passed-on' && { logged: await this.grounds.noteHandover(tx, snapshot.organisation, confirmationId) }),
      });
      if (receiver != null && spokeTo != null) {
        const details = { channel: 'phone', whose: 'partner-coordinator', onBehalfOf: spokeTo } as const;
        await this.recordAnswer(tx, snapshot, journey, receiver, { caller, right, confirmationId, details });
        await this.reception.alertWhileUnaccepted(tx, [snapshot], journeyId, now);
      }
      return { result: { actId } };
    });
  }

  private async isAsked(tx: Tx, { returnId }: CaseSnapshot, { journeyId }: TakenJourney): Promise<boolean> {
    return (await this.reception.statusOf(tx, returnId, journeyId)).state !== null;
  }

  private async recordAnswer(
    tx: Tx,
    snapshot: CaseSnapshot,
    { journeyId, version }: TakenJourney,
    answer: ReceiverAnswerDto['answer'],
    { confirmationId, ...act }: Answering,
  ): Promise<string> {
    const payload = { journeyId, version, confirmationId, answer };
    return (await this.acts.record(tx, snapshot, { kind: 'answer-receiver', ...act, payload })).actId;
  }
}
