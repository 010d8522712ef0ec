import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { FieldProblems, newId, Problem } from '@safeguard/platform';
import { ActService } from '../act/act.service.js';
import { CaseActService } from '../act/case-act.service.js';
import { lastDaysPromised, stillToTell, timeToObject } from '../departure/departure-obstacles.js';
import { DepartureService } from '../departure/departure.service.js';
import { decisionToTell } from './decision-to-tell.js';
import type { NotifiedAnswerDto, NotifiedDto } from './notified.dto.js';
import type { DaysToObject } from './objection-window.js';

interface TimeToObject {
  readonly days: DaysToObject | null;
  /** The latest day that anybody was given; empty while nobody was told. */
  readonly promised: string;
}

/** The first telling counts, but its date is the recorder's word: her letter names a day, and one is left at least. */
function refuseTakingDaysAway(before: TimeToObject, after: TimeToObject, now: Date): void {
  const refusal = (rule: string, detail: string): FieldProblems => new FieldProblems([{ pointer: '#/happenedAt', rule, detail }]);
  if (after.promised < before.promised)
    throw refusal('last-day-promised', `must not bring forward the last day to object (${before.promised})`);
  if (before.days === null && after.days !== null && after.days.end <= now)
    throw refusal('no-day-left', 'leaves no day to object: tell them anew');
}

/** Being told starts T-08: an effective remedy needs that one knows there is something to object to (ECHR 13, RD 13). */
@Injectable()
export class NotifiedService {
  constructor(
    private readonly cases: CaseActService,
    private readonly acts: ActService,
    private readonly departures: DepartureService,
  ) {}

  /** `nothing-to-tell` 409 while no decision is complete; never before the last signature. */
  notify(caller: Caller, caseRef: string, revision: number, dto: NotifiedDto): Promise<NotifiedAnswerDto> {
    return this.cases.perform(caller, { caseRef, revision, right: 'return.notify' }, async (tx, standing, now) => {
      const decision = decisionToTell(standing);
      if (decision === null) throw new Problem('nothing-to-tell', 409, 'There is no complete decision that somebody could be told of.');
      const { told, language, understood, interpreter, copyHandedOver, decidedAt } = dto;
      // That it was not understood starts nothing, and is always taken.
      if (understood && typeof decidedAt === 'string' && Date.parse(decidedAt) !== decision.signedAt.getTime())
        throw new Problem('revision-changed', 412, 'The decision is another than the one that was explained.', { revision });
      const timeNow = async () => {
        const record = decision.outcome === 'approve' ? await this.departures.ownRecordOf(tx, standing) : null;
        if (record === null) return { days: null, promised: '', stillToTell: [] };
        const days = timeToObject(standing, record);
        const promised = days?.lastDay ?? lastDaysPromised(standing, record).sort().at(-1) ?? '';
        return { days, promised, stillToTell: stillToTell(standing, record) };
      };
      const before = understood && dto.happenedAt !== undefined ? await timeNow() : null;
      const recorded = await this.acts.record(tx, standing, {
        kind: 'notify',
        caller,
        right: 'return.notify',
        details: dto,
        text: { interpreter },
        payload: { told, language, understood, copyHandedOver },
        notBefore: { at: decision.signedAt, what: 'the decision' },
        countedFrom: true,
      });
      await this.acts.effect(tx, standing, recorded, 'notified', {
        notified_id: newId(),
        decision_revision: decision.revision,
        attempt: decision.attempt,
        told,
        // Two clocks, the service's and the database's: what was told right after the last signature was not told before it.
        told_at: recorded.happenedAt > decision.signedAt ? recorded.happenedAt : decision.signedAt,
        language,
        understood,
        copy_handed_over: copyHandedOver,
      });
      const after = await timeNow();
      if (before !== null) refuseTakingDaysAway(before, after, now);
      return { result: { actId: recorded.actId, lastDayToObject: after.days?.lastDay ?? null, stillToTell: after.stillToTell } };
    });
  }
}
