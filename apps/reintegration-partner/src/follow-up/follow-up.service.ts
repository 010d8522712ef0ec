import { Injectable } from '@nestjs/common';
import { FollowUpOverdue, FollowUpRecorded, messageOf } from '@safeguard/contracts';
import type { Audience } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { asSystem, decodePosition, encodeCursor, recordAudit, recordList, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, newId, NotYours, Problem } from '@safeguard/platform';
import type { PageQuery } from '@safeguard/platform';
import { isOfPartner, looksAfter } from '../arrival/looks-after.js';
import { CatalogueService } from '../catalogue/catalogue.service.js';
import { numberOf } from '../support-request/offer-view.js';
import { answersFor, attentionCleared, attentionRaised } from '../support-request/support-messages.js';
import { ConcernService } from './concern.service.js';
import { followUpPlan, reportableFrom } from './due-dates.js';
import { contradiction, isAdverse, tellsOfDanger, wasNotReached } from './follow-up-findings.js';
import type { FollowUpPage, FollowUpReportDto, FollowUpReportView } from './follow-up.dto.js';
import {
  acceptMonitoring,
  caseOfFollowUp,
  declineMonitoring,
  dueFollowUps,
  findingsOf,
  hasDeclined,
  insertPlan,
  markOverdue,
  missedBefore,
  missedOnes,
  moveToAuthority,
  nextEventVersion,
  openFollowUps,
  positionBesidePlan,
  readFollowUp,
  recordReport,
  remaining,
  resumePlans,
  setPlansAside,
  stopPlans,
} from './follow-up.queries.js';
import type { FollowUpRow, PlanOwner } from './follow-up.queries.js';

const DUE_BATCH = 100;
const PAGE = 50;

const overdueKey = (followUpId: string): string => `AL-18:${followUpId}`;
/** Of each by itself: whoever took on the first silence has not heard of the next. */
const missedKey = (followUpId: string): string => `AL-19:${followUpId}:missed`;

/** Plans visits and calls after arrival, takes their reports, and notices silence. */
@Injectable()
export class FollowUpService {
  constructor(
    private readonly transactions: Transactions,
    private readonly catalogues: CatalogueService,
    private readonly concerns: ConcernService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** What was found after the return, for whoever it is about: of very much the newest after `skip`. */
  findings(caseRef: string, skip: number): Promise<Record<string, unknown>[]> {
    return this.transactions.run(SYSTEM, (tx) => findingsOf(tx, caseRef, skip));
  }

  /** Plans the follow-ups of an arrival, none where monitoring was declined; returns when they are due. */
  async plan(
    tx: Tx,
    arrival: PlanOwner & { readonly arrivedAt: Date; readonly moreFollowUps: boolean; readonly monitoringDeclined: boolean },
  ): Promise<Date[]> {
    if (arrival.monitoringDeclined) return [];
    const plan = followUpPlan(arrival.arrivedAt, arrival.moreFollowUps, this.catalogues.catalogue.timers);
    await insertPlan(
      tx,
      arrival,
      plan.map((each) => ({ ...each, followUpId: newId() })),
    );
    return plan.map((each) => each.dueAt);
  }

  /** CN-05 taken back after the departure, here or at the authority: visits stop, and nobody is reminded of one. What was alarming before stays so. */
  async decline(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    if (caseRefs.length === 0) return;
    await declineMonitoring(tx, caseRefs);
    await this.stop(tx, caseRefs);
  }

  /** Nobody is there to be visited: the departure was taken back, or the person has died. */
  async stop(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    if (caseRefs.length === 0) return;
    const at = this.clock.now();
    const waitedFor = await stopPlans(tx, caseRefs);
    await this.outbox.add(
      tx,
      waitedFor.map((followUpId) => attentionCleared(overdueKey(followUpId), at)),
    );
  }

  /** They are there after all: the visit that is due is made, and those that are ahead. */
  async goOn(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    if (caseRefs.length > 0) await resumePlans(tx, caseRefs, this.clock.now(), true);
  }

  /** They travel anew: the next arrival has a plan of its own. */
  async setAside(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    if (caseRefs.length === 0) return;
    await this.stop(tx, caseRefs);
    await setPlansAside(tx, caseRefs);
  }

  /** Whoever has left is awaited and visited on behalf of the authority that has the case now. */
  moveToAuthority(tx: Tx, cases: Parameters<typeof moveToAuthority>[1]): Promise<void> {
    return moveToAuthority(tx, cases);
  }

  /** CN-05 given again: the visits that would still be ahead are. What fell due while the person wanted none stays undone. */
  async resume(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    if (caseRefs.length === 0) return;
    const at = this.clock.now();
    const arrived = await acceptMonitoring(tx, caseRefs);
    await resumePlans(
      tx,
      arrived.map(({ caseRef }) => caseRef),
      at,
      false,
    );
    for (const arrival of arrived) {
      const { arrivedAt, moreFollowUps } = arrival;
      const plan = followUpPlan(arrivedAt, moreFollowUps, this.catalogues.catalogue.timers).filter(({ dueAt }) => dueAt > at);
      await insertPlan(
        tx,
        arrival,
        plan.map((each) => ({ ...each, followUpId: newId() })),
      );
    }
  }

  async list(caller: Caller, page: PageQuery): Promise<FollowUpPage> {
    const limit = page.limit ?? PAGE;
    const isLiaison = caller.roles.includes('partner-liaison') && !caller.roles.includes('partner-coordinator');
    const after = page.cursor === undefined ? null : decodePosition(page.cursor);
    const rows = await this.transactions.run(caller, async (tx) => {
      const open = await openFollowUps(tx, isLiaison ? null : caller.organisation, after, limit);
      const shown = open.map(({ caseRef }) => caseRef);
      await recordList(tx, { action: 'follow-up.read', caller, shown, purpose: 'arrival-and-follow-up' }, this.clock.now());
      return open;
    });
    const items = rows.map(({ followUpId, caseRef, supportRequestId, requestNumber, partnerId, month, dueAt, state, services }) => ({
      followUpId,
      caseRef,
      supportRequestId,
      number: requestNumber === null ? null : numberOf(requestNumber),
      partnerId,
      month,
      dueAt,
      reportableFrom: reportableFrom({ month, dueAt }),
      state,
      services,
    }));
    const last = rows.length === limit ? rows.at(-1) : undefined;
    return last === undefined ? { items } : { items, nextCursor: encodeCursor([last.dueAt.toISOString(), last.followUpId]) };
  }

  /** The version of the next event of a case abroad: arrival, visits and concerns are counted together. */
  countEvent(tx: Tx, caseRef: string, event: { readonly isDanger: boolean }): Promise<number> {
    return nextEventVersion(tx, caseRef, event);
  }

  /** Records a follow-up; what is adverse raises AL-19 in the same commit. 404 when it is not the caller's. Danger for which no visit is left is a concern. */
  async report(caller: Caller, followUpId: string, dto: FollowUpReportDto): Promise<FollowUpReportView> {
    const against = contradiction(dto);
    if (against !== null) throw new FieldProblems([{ pointer: '#/contact', rule: 'contradiction', detail: against }]);
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      const caseRef = await asSystem(tx, () => caseOfFollowUp(tx, followUpId));
      const notFound = new NotYours('There is no such follow-up of yours.');
      if (caseRef === undefined) throw notFound;
      const version = await nextEventVersion(tx, caseRef, { isDanger: tellsOfDanger(dto) });
      const planned = await readFollowUp(tx, followUpId);
      const partnerId = planned?.partnerId ?? null;
      if (planned === undefined || partnerId === null || !looksAfter(caller, planned)) {
        // It may have waited for a network while another partner took over.
        if (tellsOfDanger(dto)) return this.asConcern(tx, caller, { caseRef, followUpId }, dto);
        throw notFound;
      }
      const isAnyLeft = (await remaining(tx, caseRef)) > 0;
      if (!isAnyLeft && tellsOfDanger(dto)) return this.asConcern(tx, caller, { caseRef, followUpId, partnerId }, dto);
      // Danger and a no are always heard.
      const isUrgent = isAnyLeft && (tellsOfDanger(dto) || dto.wish === 'stop');
      const refusal = outOfTurn(planned, at);
      if (refusal !== null && !isUrgent) throw refusal;
      if (!isOfPartner(caller, planned) && dto.told === undefined) {
        throw new FieldProblems([{ pointer: '#/told', rule: 'on-behalf', detail: 'says who of the partner told it, and how' }]);
      }
      const followUp = refusal !== null ? await asSystem(tx, () => extraBeside(tx, planned, at)) : planned;
      const { told, ...report } = dto;
      const adverse = isAdverse(dto);
      const notReached = wasNotReached(dto);
      await recordReport(tx, followUp.followUpId, { report, adverse, notReached, by: caller.userId, told: told ?? null }, at);
      const stopped = dto.wish === 'stop';
      // Known here at once: the authority may say in one breath that the person wanted no visits, and wants them again.
      if (stopped) await this.decline(tx, [caseRef]);
      const last = (await remaining(tx, caseRef)) === 0;
      // A partner does not see the visits of the one before it.
      const messages = await asSystem(tx, () => this.saidBy(tx, followUp, { adverse, notReached }, at));
      const { month } = followUp;
      messages.push(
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
          ...(notReached ? { signsOfDanger: tellsOfDanger(dto) } : {}),
          last,
          stopped,
        }),
      );
      await this.outbox.add(tx, messages);
      await recordAudit(
        tx,
        { action: 'follow-up.record', caller, subject: caseRef, detail: { followUpId: followUp.followUpId, month, adverse, stopped } },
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
    { safety, retrafficking, told, wish }: FollowUpReportDto,
  ): Promise<FollowUpReportView> {
    const concern = {
      safety: safety === 'safe' ? 'unknown' : safety,
      retrafficking,
      ...whose,
      ...(told === undefined ? {} : { told }),
    } as const;
    const { concernId, partnerId } = await this.concerns.raiseWithin(tx, caller, caseRef, concern);
    const stopped = wish === 'stop';
    if (stopped) await this.endVisitsOfAll(tx, caller, { caseRef, followUpId, partnerId });
    return { concernId, followUpId, adverse: true, last: true, stopped };
  }

  /** Her no holds for whoever visits now. Intake has to hear it too: else its next revision would say that she wants visits. */
  private async endVisitsOfAll(
    tx: Tx,
    caller: Caller,
    about: Pick<FollowUpRecorded, 'caseRef' | 'followUpId' | 'partnerId'>,
  ): Promise<void> {
    const { caseRef, followUpId } = about;
    const at = this.clock.now();
    if (await asSystem(tx, () => hasDeclined(tx, caseRef))) return;
    await asSystem(tx, () => this.decline(tx, [caseRef]));
    const version = await asSystem(tx, () => nextEventVersion(tx, caseRef));
    const found = { month: 0, adverse: true, stopped: true };
    await this.outbox.add(tx, [messageOf(FollowUpRecorded, { ...about, ...found, version, at: at.toISOString(), last: true })]);
    await recordAudit(tx, { action: 'follow-up.record', caller, subject: caseRef, detail: { followUpId, ...found } }, at);
  }

  private async saidBy(tx: Tx, followUp: FollowUpRow, found: { adverse: boolean; notReached: boolean }, at: Date): Promise<object[]> {
    const { caseRef, followUpId, authority, country } = followUp;
    const messages: object[] = [];
    if (followUp.state === 'overdue') messages.push(attentionCleared(overdueKey(followUpId), at));
    const alarm = (dedupeKey: string, reasons: readonly string[]) =>
      attentionRaised(
        { code: 'AL-19', severity: 'critical', dedupeKey, caseRef, authority, country, audience: adverseAudience(followUp), reasons },
        at,
      );
    if (found.adverse) messages.push(alarm(`AL-19:${followUpId}`, ['adverse-follow-up']));
    if (!found.notReached) {
      const silent = [followUpId, ...(await missedOnes(tx, caseRef))];
      messages.push(...silent.map((each) => attentionCleared(missedKey(each), at)));
    } else if (await missedBefore(tx, followUpId)) messages.push(alarm(missedKey(followUpId), ['two-missed', 'T-12']));
    return messages;
  }

  /** T-12: nobody reported. AL-18, and AL-19 when it is the second in a row; returns how many were due. */
  async raiseDue(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const due = await dueFollowUps(tx, at, DUE_BATCH);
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

/** Why this visit cannot be reported now; null: it can. */
function outOfTurn(followUp: FollowUpRow, at: Date): Problem | null {
  const { caseRef, partnerId, state } = followUp;
  const unheard = `This report has alerted nobody: tell of danger with POST /api/returns/${caseRef}/concern.`;
  const about = { caseRef, partnerId };
  if (state === 'recorded') return new Problem('already-reported', 409, `This follow-up is on record already. ${unheard}`, about);
  if (state === 'stopped') return new Problem('monitoring-stopped', 409, `No more visits are made to this person. ${unheard}`, about);
  const from = reportableFrom(followUp);
  return at < from ? new Problem('not-yet-due', 409, 'It is too early for this follow-up.', { reportableFrom: from.toISOString() }) : null;
}

/** What is told out of its turn is an extra visit: else whoever is in danger would lose the one that was planned, and nobody would miss her. */
async function extraBeside(tx: Tx, planned: FollowUpRow, at: Date): Promise<FollowUpRow> {
  const extra = { followUpId: newId(), position: await positionBesidePlan(tx, planned.caseRef), month: 0, dueAt: at };
  await insertPlan(tx, planned, [{ ...extra, overdueAt: at }]);
  return { ...planned, ...extra, state: 'planned' };
}

function overdueMessages(overdue: FollowUpRow & { readonly missedBefore: boolean }, version: number, at: Date): object[] {
  const { caseRef, followUpId, partnerId, authority, country, dueAt } = overdue;
  const missed = { caseRef, version, at: at.toISOString(), followUpId, dueAt: dueAt.toISOString(), secondInARow: overdue.missedBefore };
  const messages: object[] = [
    ...(partnerId === null ? [] : [messageOf(FollowUpOverdue, { ...missed, partnerId })]),
    attentionRaised(
      {
        code: 'AL-18',
        severity: 'warning',
        dedupeKey: overdueKey(followUpId),
        caseRef,
        authority,
        country,
        dueAt,
        audience: partnerId === null ? [{ role: 'officer', organisation: authority }, { role: 'monitor' }] : answersIfAny(overdue),
        reasons: [partnerId === null ? 'no-lead-partner' : 'T-12'],
      },
      at,
    ),
  ];
  if (overdue.missedBefore) {
    const audience = adverseAudience(overdue);
    const reasons = ['two-missed', 'T-12'];
    messages.push(
      attentionRaised(
        { code: 'AL-19', severity: 'critical', dedupeKey: missedKey(followUpId), caseRef, authority, country, audience, reasons },
        at,
      ),
    );
  }
  return messages;
}

const answersIfAny = ({ organisation, byLiaison }: FollowUpRow): Audience[] =>
  organisation === null ? [] : answersFor({ organisation, byLiaison });

function adverseAudience(of: FollowUpRow): Audience[] {
  return [...answersIfAny(of), { role: 'monitor' }, { role: 'identifier' }];
}
