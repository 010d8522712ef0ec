import { Injectable } from '@nestjs/common';
import { FollowUpRecorded, messageOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { asSystem, decodePosition, encodeCursor, recordAudit, recordList, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, newId, NotYours } from '@safeguard/platform';
import type { PageQuery, Portions } from '@safeguard/platform';
import { isOfPartner, looksAfter } from '../arrival/reporting-rights.js';
import { numberOf } from '../support-request/offer-view.js';
import { attentionCleared } from '../support-request/support-messages.js';
import { ConcernService } from './concern.service.js';
import { reportableFrom } from './due-dates.js';
import { adverseAlarm, askedAlerts, missedKey, overdueKey, overdueMessages, twoMissedAlarm } from './follow-up-alarms.js';
import { contradiction, isAdverse, tellsOfDanger, tellsOfHarm, wasNotReached } from './follow-up-findings.js';
import { insertPlan, positionBesidePlan, remaining } from './follow-up-plan.queries.js';
import { FollowUpPlanService } from './follow-up-plan.service.js';
import type { FollowUpPage, FollowUpReportDto, FollowUpReportView } from './follow-up.dto.js';
import {
  dueFollowUps,
  findingsOf,
  holdCasesOf,
  isLaterOneListed,
  isOvertaken,
  markOverdue,
  missedBefore,
  missedOnes,
  nextEventVersion,
  openFollowUps,
  readFollowUp,
  recordReport,
} from './follow-up.queries.js';
import type { FollowUpRow } from './follow-up.queries.js';
import { outOfTurn, reachedAtOf, refuseRepeat, silencesAt } from './missed-visits.service.js';

const DUE_BATCH = 100;
const PAGE = 50;

/** Takes the reports of visits and calls after arrival, and notices silence. */
@Injectable()
export class FollowUpService {
  constructor(
    private readonly transactions: Transactions,
    private readonly plans: FollowUpPlanService,
    private readonly concerns: ConcernService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** What was found after the return, for whoever it is about: of very much the newest after `skip`. */
  findings(caseRef: string, skip: number): Promise<Record<string, unknown>[]> {
    return this.transactions.run(SYSTEM, (tx) => findingsOf(tx, caseRef, skip));
  }

  async list(caller: Caller, page: PageQuery): Promise<FollowUpPage> {
    const limit = page.limit ?? PAGE;
    const isLiaison = caller.roles.includes('partner-liaison') && !caller.roles.includes('partner-coordinator');
    const after = page.cursor === undefined ? null : decodePosition(page.cursor);
    const rows = await this.transactions.run(caller, async (tx) => {
      const open = await openFollowUps(tx, isLiaison ? null : caller.organisation, after, limit, this.clock.now());
      const shown = open.map(({ caseRef }) => caseRef);
      await recordList(tx, { action: 'follow-up.read', caller, shown, purpose: 'arrival-and-follow-up' }, this.clock.now());
      return open;
    });
    const items = rows.map(
      ({ followUpId, caseRef, supportRequestId, requestNumber, partnerId, month, dueAt, state, services, ...row }) => ({
        followUpId,
        caseRef,
        supportRequestId,
        number: requestNumber === null ? null : numberOf(requestNumber),
        partnerId,
        month,
        dueAt,
        reportableFrom: reportableFrom({ month, dueAt }),
        state: state === 'recorded' ? 'not-reached' : state,
        services,
        country: row.country,
        person: row.person,
        arrivedAt: row.arrivedAt,
        caseworker: row.caseworker,
      }),
    );
    const last = rows.length === limit ? rows.at(-1) : undefined;
    return last === undefined ? { items } : { items, nextCursor: encodeCursor([last.dueAt.toISOString(), last.followUpId]) };
  }

  /** Records a follow-up; what is adverse raises AL-19 in the same commit. 404 when it is not the caller's. Danger for which no visit is left is a concern. */
  async report(caller: Caller, followUpId: string, dto: FollowUpReportDto): Promise<FollowUpReportView> {
    const against = contradiction(dto);
    if (against !== null) throw new FieldProblems([{ pointer: '#/contact', rule: 'contradiction', detail: against }]);
    return this.transactions.answer(caller, async (tx) => {
      const [caseRef] = await asSystem(tx, () => holdCasesOf(tx, [{ followUpId }]));
      const notFound = new NotYours('The follow-up was not found, or it is not assigned to your organisation.');
      if (caseRef === undefined) throw notFound;
      const version = await nextEventVersion(tx, caseRef, { isDanger: tellsOfDanger(dto) });
      const at = this.clock.now();
      await asSystem(tx, () => refuseRepeat(tx, caseRef, caller.userId, dto));
      const planned = await readFollowUp(tx, followUpId);
      const partnerId = planned?.partnerId ?? null;
      if (planned === undefined || partnerId === null || !looksAfter(caller, planned)) {
        // It may have waited for a network while another partner took over.
        if (tellsOfDanger(dto)) return this.asConcern(tx, caller, { caseRef, followUpId }, dto);
        const former = dto.wish === 'stop' ? await this.concerns.heardAs(tx, caller, caseRef) : undefined;
        if (former === undefined) throw notFound;
        checkTold(caller, former, dto);
        return this.endVisitsOfAll(tx, caller, { caseRef, followUpId, partnerId: former.partnerId, adverse: false });
      }
      const isAnyLeft = (await remaining(tx, caseRef)) > 0;
      if (!isAnyLeft && tellsOfDanger(dto)) return this.asConcern(tx, caller, { caseRef, followUpId, partnerId }, dto);
      // Danger and a no are always heard.
      const isUrgent = tellsOfDanger(dto) || dto.wish === 'stop';
      const silences = await asSystem(tx, () => silencesAt(tx, planned, at));
      const refusal = outOfTurn(planned, dto, silences, at);
      if (refusal !== null && !isUrgent) throw refusal;
      checkTold(caller, planned, dto);
      if (refusal !== null && !isAnyLeft) {
        await this.outbox.add(tx, askedAlerts(planned, dto, at));
        return this.endVisitsOfAll(tx, caller, { caseRef, followUpId, partnerId, adverse: false });
      }
      const reachedAt = reachedAtOf(dto, at);
      // Found after all, it counts for its month: without the twelfth, follow-up is never complete.
      const followUp =
        refusal === null && silences.own === null
          ? planned
          : await asSystem(tx, () => extraBeside(tx, planned, refusal === null ? planned.month : 0, dto, reachedAt));
      const { told, ...report } = dto;
      const adverse = isAdverse(dto);
      const notReached = wasNotReached(dto);
      await recordReport(tx, followUp.followUpId, { report, adverse, notReached, by: caller.userId, told: told ?? null }, at);
      const stopped = dto.wish === 'stop';
      // Known here at once: the authority may say in one breath that the person wanted no visits, and wants them again.
      if (stopped) await asSystem(tx, () => this.plans.declineHere(tx, caseRef, at));
      const last = (await remaining(tx, caseRef)) === 0;
      // A partner does not see the visits of the one before it.
      const secondInARow = notReached && (await asSystem(tx, () => missedBefore(tx, followUp.followUpId)));
      const found = { adverse, notReached, secondInARow, stopped, reachedAt };
      const messages = await asSystem(tx, () => this.saidBy(tx, planned, followUp, found, at));
      const { month } = followUp;
      messages.push(
        ...askedAlerts(followUp, dto, at),
        messageOf(FollowUpRecorded, {
          caseRef,
          version,
          partnerId,
          at: at.toISOString(),
          followUpId: followUp.followUpId,
          month,
          adverse,
          notReached,
          // Of whoever was reached, `adverse` says it all.
          ...(notReached ? { signsOfDanger: tellsOfDanger(dto), secondInARow } : {}),
          harm: tellsOfHarm(dto),
          ...(tellsOfDanger(dto) && { safety: dto.safety, retrafficking: dto.retrafficking }),
          ...(dto.action !== undefined && { action: dto.action }),
          last,
          stopped,
        }),
      );
      await this.outbox.add(tx, messages);
      await recordAudit(
        tx,
        { action: 'follow-up.record', caller, subject: caseRef, detail: { followUpId: followUp.followUpId, adverse, stopped } },
        at,
      );
      return { followUpId: followUp.followUpId, adverse, last, stopped };
    });
  }

  /** Only the danger is kept, and her no: whoever has ended the visits (CN-05) has not agreed that more is. */
  private async asConcern(
    tx: Tx,
    caller: Caller,
    { caseRef, followUpId, ...whose }: { readonly caseRef: string; readonly followUpId: string; readonly partnerId?: string },
    { safety, retrafficking, told, wish, action }: FollowUpReportDto,
  ): Promise<FollowUpReportView> {
    const concern = {
      safety: safety === 'safe' ? 'unknown' : safety,
      retrafficking,
      ...whose,
      ...(told === undefined ? {} : { told }),
    } as const;
    const besides = action === 'protection-transfer' ? { action } : {};
    const { concernId, partnerId } = await this.concerns.raiseWithin(tx, caller, caseRef, concern, besides);
    const stopped = wish === 'stop';
    if (stopped) await this.endVisitsOfAll(tx, caller, { caseRef, followUpId, partnerId, adverse: true });
    return { concernId, followUpId, adverse: true, last: true, stopped };
  }

  /**
   * Her no holds for whoever visits now, and counts also while nobody does: a yes may be on its way. Intake has to hear it too: else its next
   * revision would say that she wants visits.
   */
  private async endVisitsOfAll(
    tx: Tx,
    caller: Caller,
    about: Pick<FollowUpRecorded, 'caseRef' | 'followUpId' | 'partnerId' | 'adverse'>,
  ): Promise<FollowUpReportView> {
    const { caseRef, followUpId, adverse } = about;
    const at = this.clock.now();
    // First, for its lock.
    const version = await asSystem(tx, () => nextEventVersion(tx, caseRef));
    await asSystem(tx, () => this.plans.declineHere(tx, caseRef, at));
    const found = { adverse, stopped: true };
    await this.outbox.add(tx, [messageOf(FollowUpRecorded, { ...about, ...found, month: 0, version, at: at.toISOString(), last: true })]);
    await recordAudit(tx, { action: 'follow-up.record', caller, subject: caseRef, detail: { followUpId, ...found } }, at);
    return { followUpId, ...found, last: true };
  }

  private async saidBy(
    tx: Tx,
    planned: FollowUpRow,
    followUp: FollowUpRow,
    found: Record<'adverse' | 'notReached' | 'secondInARow' | 'stopped', boolean> & { readonly reachedAt: Date },
    at: Date,
  ): Promise<object[]> {
    const { caseRef, followUpId } = followUp;
    const messages: object[] = [];
    if (followUp.state === 'overdue') messages.push(attentionCleared(overdueKey(followUpId), at));
    if (found.adverse) messages.push(adverseAlarm(followUp, at));
    // One word does not end both the alarm of her silence and every visit that could bear it out.
    if (found.stopped) return messages;
    if (!found.notReached) {
      // A report may have waited for weeks, and need not be dated: it says nothing of a silence after its visit.
      const dueBy = followUp.dueAt > planned.dueAt ? followUp.dueAt : planned.dueAt;
      // But where no later visit is left, this is the only way to say that she was found.
      const isLastWord = !(await isLaterOneListed(tx, planned, at));
      const silent = [followUpId, ...(await missedOnes(tx, caseRef, isLastWord ? null : dueBy, found.reachedAt))];
      messages.push(...silent.map((each) => attentionCleared(missedKey(each), at)));
    } else if (found.secondInARow) messages.push(twoMissedAlarm(followUp, at));
    return messages;
  }

  /** T-12: nobody reported. AL-18, and AL-19 when it is the second in a row; returns how many were due. */
  async raiseDue(portions: Portions): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const due = await portions.take(DUE_BATCH, (portion) => dueFollowUps(tx, at, portion));
      await holdCasesOf(tx, due);
      const messages: object[] = [];
      for (const { followUpId, caseRef } of due.toSorted((a, b) => (a.caseRef < b.caseRef ? -1 : a.caseRef > b.caseRef ? 1 : 0))) {
        const version = await nextEventVersion(tx, caseRef);
        const overdue = await markOverdue(tx, followUpId, at);
        if (overdue !== undefined) messages.push(...overdueMessages(overdue, version, at));
      }
      await this.outbox.add(tx, messages);
      return due.length;
    });
  }
}

function checkTold(caller: Caller, partner: Parameters<typeof isOfPartner>[1], { told }: FollowUpReportDto): void {
  if (isOfPartner(caller, partner) || told !== undefined) return;
  throw new FieldProblems([{ pointer: '#/told', rule: 'on-behalf', detail: 'must say who at the partner reported it, and how' }]);
}

/** What is told out of its turn is an extra visit: else whoever is in danger would lose the one that was planned, and nobody would miss her. */
async function extraBeside(tx: Tx, planned: FollowUpRow, month: number, dto: FollowUpReportDto, at: Date): Promise<FollowUpRow> {
  // That she was reached for an earlier visit is no news of today, and breaks no row of later silences.
  const dueAt = !wasNotReached(dto) && (await isOvertaken(tx, planned.followUpId)) ? planned.dueAt : at;
  const extra = { followUpId: newId(), position: await positionBesidePlan(tx, planned.caseRef), month, dueAt };
  await insertPlan(tx, planned, [{ ...extra, overdueAt: dueAt }]);
  return { ...planned, ...extra, state: 'planned' };
}
