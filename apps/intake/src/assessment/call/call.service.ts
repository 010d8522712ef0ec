import { Injectable } from '@nestjs/common';
import { addDaysTo, isCallPending, MAX_CALL_DAYS_AHEAD } from '@safeguard/contracts';
import { isPartner } from '@safeguard/identity';
import type { Act, Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { invalidField, Problem } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import type { NewAct } from '../../case/act/act.service.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { messagesOf } from './call-alerts.js';
import type { OpenCall } from './call-alerts.js';
import { isByPartner, progressOf } from './call-progress.js';
import type { CallObstacle, CallStep } from './call-progress.js';
import type { CallChoiceDto, CallTimesDto } from './call.dto.js';
import { callFileOf } from './call.queries.js';

/** Counted for each side, so that neither can use up the other's. */
const MAX_STEPS = 40;

const OBSTACLES: Readonly<Record<CallObstacle, string>> = {
  'no-consent': 'Record the person’s consent to sharing contact details (CN-02) first.',
  'no-partner': 'No lead partner has confirmed support yet.',
  paused: 'The support request is paused.',
};

type NewStep = Pick<NewAct, 'reasons' | 'text' | 'urgent'> & Pick<CallStep, 'kind' | 'payload'>;

export const notPending = (): Problem => new Problem('call-not-pending', 409, 'No call is being arranged. Reload the call.');

export const channelOf = (caller: Caller): 'link' | 'account' => (caller.issuer === 'link' ? 'link' : 'account');

/** Returns the lead partner's confirmation, if a call is possible. */
function requireLead({ lead, obstacle }: OpenCall): string {
  if (lead !== undefined && obstacle === null) return lead.confirmationId;
  throw new Problem('call-not-possible', 409, OBSTACLES[obstacle ?? 'no-partner'], { reasons: [obstacle] });
}

/** Returns the times in order, each once. */
function requireComingTimes(times: readonly string[], now: Date): string[] {
  const instants = times.map((time) => new Date(time));
  const wrong = instants.findIndex((at) => at <= now || at > addDaysTo(now, MAX_CALL_DAYS_AHEAD));
  if (wrong < 0) return [...new Set(instants.map((at) => at.toISOString()))].sort();
  const detail = `must be in the future, and within ${String(MAX_CALL_DAYS_AHEAD)} days`;
  throw invalidField(`#/proposedTimes/${String(wrong)}`, 'call-time', detail);
}

/**
 * Arranges a call between the person and the lead partner (docs/concepts/support.md#calls). Each step is a case action, which no guard or
 * safeguard reads.
 */
@Injectable()
export class CallService {
  constructor(
    private readonly cases: CaseActService,
    private readonly acts: ActService,
  ) {}

  request(caller: Caller, caseRef: string): Promise<ActAnswerDto> {
    return this.perform(caller, caseRef, 'call.arrange', (call) => ({
      kind: 'request-call',
      payload: { confirmationId: requireLead(call) },
    }));
  }

  /** The partner is told only if it was expecting a call. */
  decline(caller: Caller, caseRef: string): Promise<ActAnswerDto> {
    return this.perform(caller, caseRef, 'call.arrange', ({ state, lead }) => ({
      kind: 'decline-call',
      payload: isCallPending(state) && lead !== undefined ? { confirmationId: lead.confirmationId } : {},
    }));
  }

  /** `timeZone` is the zone in which the page of a link then shows the times. */
  propose(caller: Caller, caseRef: string, { proposedTimes, contact }: CallTimesDto, timeZone?: string): Promise<ActAnswerDto> {
    return this.perform(caller, caseRef, 'call.propose', (call) => {
      // Gives the same refusal for every cause, which a partner must not learn.
      if (!isCallPending(call.state) || call.obstacle !== null) throw notPending();
      const payload = { confirmationId: requireLead(call), proposedTimes: requireComingTimes(proposedTimes, call.now) };
      return { kind: 'propose-call', payload, text: { callContact: contact, timeZone } };
    });
  }

  choose(caller: Caller, caseRef: string, dto: CallChoiceDto): Promise<ActAnswerDto> {
    return this.perform(caller, caseRef, 'call.arrange', (call) => {
      const confirmationId = requireLead(call);
      const at = new Date(dto.callAt);
      const callAt = at.toISOString();
      if (at > call.now && call.proposal?.payload.proposedTimes?.includes(callAt) === true)
        return { kind: 'choose-call', payload: { confirmationId, callAt } };
      throw invalidField('#/callAt', 'call-choice', 'must be a proposed time that has not passed');
    });
  }

  async open(tx: Tx, snapshot: CaseSnapshot, now: Date): Promise<OpenCall> {
    const file = await callFileOf(tx, snapshot.returnId);
    return { ...file, ...progressOf(file.steps, file.lead?.organisation), snapshot, now };
  }

  /** Throws `too-many-call-steps` (409), but never to a person who declines. */
  async record(tx: Tx, caller: Caller, right: Act, call: OpenCall, step: NewStep): Promise<CallStep> {
    const own = call.steps.filter((each) => isByPartner(each) === isPartner(caller));
    if (own.length >= MAX_STEPS && (step.kind !== 'decline-call' || call.state === 'declined'))
      throw new Problem('too-many-call-steps', 409, 'This case has too many entries about calls. Report a danger by a warning or a stop.');
    const act = { ...step, caller, right, details: { channel: channelOf(caller) } };
    const { actId, role: whose, recordedAt } = await this.acts.record(tx, call.snapshot, act);
    return { actId, kind: step.kind, whose, recordedAt, sealed: null, payload: step.payload, partner: call.lead?.organisation ?? null };
  }

  private perform(caller: Caller, caseRef: string, right: Act, stepOf: (call: OpenCall) => NewStep): Promise<ActAnswerDto> {
    return this.cases.perform(caller, { caseRef, right }, async (tx, snapshot, now) => {
      const call = await this.open(tx, snapshot, now);
      const step = await this.record(tx, caller, right, call, stepOf(call));
      return { result: { actId: step.actId }, alerts: messagesOf(call, step) };
    });
  }
}
