import { Injectable } from '@nestjs/common';
import { FollowUpRecorded, messageOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { asSystem, decodePosition, optionalCursor, readPage, recordAudit, recordList, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, invalidField, newId, NotFoundOrDenied } from '@safeguard/platform';
import type { PageQuery, Portions } from '@safeguard/platform';
import { isPartnerStaff, mayReportFor } from '../arrival/reporting-rights.js';
import { numberOf } from '../support-request/offer-view.js';
import { attentionCleared } from '../support-request/support-messages.js';
import { checkSafetyMeasures } from '../safety-measures/safety-measures.service.js';
import { ConcernService } from './concern.service.js';
import { reportableFrom } from './due-dates.js';
import { adverseAlarm, askedAlerts, missedKey, overdueKey, overdueMessages, twoMissedAlarm } from './follow-up-alarms.js';
import { contradiction, isAdverse, indicatesDanger, indicatesHarm, wasNotReached } from './follow-up-findings.js';
import { insertPlan, positionBesidePlan, countRemainingVisits } from './follow-up-plan.queries.js';
import { FollowUpPlanService } from './follow-up-plan.service.js';
import type { FollowUpPage, FollowUpReportDto, FollowUpReportView } from './follow-up.dto.js';
import {
  dueFollowUps,
  findingsOf,
  lockCaseKeysOf,
  isLaterOneListed,
  hasLaterVisit,
  markOverdue,
  missedBefore,
  missedFollowUpIds,
  nextEventVersion,
  openFollowUps,
  readFollowUp,
  recordReport,
} from './follow-up.queries.js';
import type { FollowUpRow } from './follow-up.queries.js';
import { outOfTurn, reachedAtOf, refuseRepeat, failedContactsAt } from './missed-visits.service.js';

const DUE_BATCH = 100;

/** Records the reports of visits and calls after arrival, and detects overdue ones. */
@Injectable()
export class FollowUpService {
  constructor(
    private readonly transactions: Transactions,
    private readonly plans: FollowUpPlanService,
    private readonly concerns: ConcernService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** Returns the findings after the return, for the person's own data export. If there are too many, it returns the newest after `skip`. */
  findings(caseRef: string, skip: number): Promise<Record<string, unknown>[]> {
    return this.transactions.run(SYSTEM, (tx) => findingsOf(tx, caseRef, skip));
  }

  async list(caller: Caller, page: PageQuery): Promise<FollowUpPage> {
    const isLiaison = caller.roles.includes('partner-liaison') && !caller.roles.includes('partner-coordinator');
    const { items: rows, next } = await this.transactions.run(caller, async (tx) => {
      const open = await readPage(page, {
        decode: decodePosition,
        rows: (after, limit) => openFollowUps(tx, isLiaison ? null : caller.organisation, after ?? null, limit, this.clock.now()),
        positionOf: ({ dueAt, followUpId }) => [dueAt, followUpId],
      });
      const shown = open.items.map(({ caseRef }) => caseRef);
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
        safetyMeasures: row.safetyMeasures,
        country: row.country,
        person: row.person,
        arrivedAt: row.arrivedAt,
        caseworker: row.caseworker,
      }),
    );
    return { items, ...optionalCursor(next) };
  }

  /**
   * Records a follow-up report. An adverse report raises AL-19 in the same commit. Throws 404 if the follow-up is not assigned to the
   * caller. Danger that is reported when no visit remains is recorded as a concern.
   */
  async report(caller: Caller, followUpId: string, dto: FollowUpReportDto): Promise<FollowUpReportView> {
    const against = contradiction(dto);
    if (against !== null) throw invalidField('#/contact', 'contradiction', against);
    return this.transactions.answer(caller, async (tx) => {
      const [caseRef] = await asSystem(tx, () => lockCaseKeysOf(tx, [{ followUpId }]));
      const notFound = new NotFoundOrDenied('The follow-up was not found, or it is not assigned to your organisation.');
      if (caseRef === undefined) throw notFound;
      const version = await nextEventVersion(tx, caseRef, { isDanger: indicatesDanger(dto) });
      const at = this.clock.now();
      await asSystem(tx, () => refuseRepeat(tx, caseRef, caller.userId, dto));
      const planned = await readFollowUp(tx, followUpId);
      const partnerId = planned?.partnerId ?? null;
      if (planned === undefined || partnerId === null || !mayReportFor(caller, planned)) {
        // The report may have waited offline while another partner took over.
        if (indicatesDanger(dto)) return this.recordAsConcern(tx, caller, { caseRef, followUpId }, dto);
        const former = dto.wish === 'stop' ? await this.concerns.reporterFor(tx, caller, caseRef) : undefined;
        if (former === undefined) throw notFound;
        requireSource(caller, former, dto);
        return this.endAllVisits(tx, caller, { caseRef, followUpId, partnerId: former.partnerId, adverse: false });
      }
      const isAnyLeft = (await countRemainingVisits(tx, caseRef)) > 0;
      if (!isAnyLeft && indicatesDanger(dto)) return this.recordAsConcern(tx, caller, { caseRef, followUpId, partnerId }, dto);
      // Danger and a refusal of visits are always accepted.
      const isUrgent = indicatesDanger(dto) || dto.wish === 'stop';
      const failedContacts = await asSystem(tx, () => failedContactsAt(tx, planned, at));
      const refusal = outOfTurn(planned, dto, failedContacts, at);
      if (refusal !== null && !isUrgent) throw refusal;
      requireSource(caller, planned, dto);
      if (refusal !== null && !isAnyLeft) {
        await this.outbox.add(tx, askedAlerts(planned, dto, at));
        return this.endAllVisits(tx, caller, { caseRef, followUpId, partnerId, adverse: false });
      }
      const reachedAt = reachedAtOf(dto, at);
      // A report that the person was found later counts for the missed visit's month, because follow-up is never complete without the
      // twelfth month.
      const followUp =
        refusal === null && failedContacts.own === null
          ? planned
          : await asSystem(tx, () => insertExtraVisit(tx, planned, refusal === null ? planned.month : 0, dto, reachedAt));
      const { told, ...report } = dto;
      const adverse = isAdverse(dto);
      const notReached = wasNotReached(dto);
      await recordReport(tx, followUp.followUpId, { report, adverse, notReached, by: caller.userId, told: told ?? null }, at);
      const stopped = dto.wish === 'stop';
      // Records the refusal here at once. Intake's revisions with the refusal and with renewed consent may arrive in one batch.
      if (stopped) await asSystem(tx, () => this.plans.recordRefusal(tx, caseRef, at));
      const last = (await countRemainingVisits(tx, caseRef)) === 0;
      // Runs as the system, because a partner cannot see its predecessor's visits.
      const secondInARow = notReached && (await asSystem(tx, () => missedBefore(tx, followUp.followUpId)));
      const found = { adverse, notReached, secondInARow, stopped, reachedAt };
      const messages = await asSystem(tx, () => this.alertMessages(tx, planned, followUp, found, at));
      const { month } = followUp;
      const checked = await checkSafetyMeasures(tx, followUp, dto, version, at);
      messages.push(
        ...checked.alerts,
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
          // These details are added only if the person was not reached. Otherwise `adverse` is enough.
          ...(notReached ? { signsOfDanger: indicatesDanger(dto), secondInARow } : {}),
          harm: indicatesHarm(dto),
          ...(indicatesDanger(dto) && { safety: dto.safety, retrafficking: dto.retrafficking }),
          ...(dto.action !== undefined && { action: dto.action }),
          ...checked.reported,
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

  /** Stores only the danger and any refusal of visits. A person who has ended the visits (CN-05) has not agreed to more being stored. */
  private async recordAsConcern(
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
    if (stopped) await this.endAllVisits(tx, caller, { caseRef, followUpId, partnerId, adverse: true });
    return { concernId, followUpId, adverse: true, last: true, stopped };
  }

  /**
   * Ends all visits. A refusal applies to the current partner, and also while there is no partner, because consent may be in transit.
   * Intake is notified too, or its next revision would say that the person wants visits.
   */
  private async endAllVisits(
    tx: Tx,
    caller: Caller,
    about: Pick<FollowUpRecorded, 'caseRef' | 'followUpId' | 'partnerId' | 'adverse'>,
  ): Promise<FollowUpReportView> {
    const { caseRef, followUpId, adverse } = about;
    const at = this.clock.now();
    // Must run first, because it takes a lock.
    const version = await asSystem(tx, () => nextEventVersion(tx, caseRef));
    await asSystem(tx, () => this.plans.recordRefusal(tx, caseRef, at));
    const found = { adverse, stopped: true };
    await this.outbox.add(tx, [messageOf(FollowUpRecorded, { ...about, ...found, month: 0, version, at: at.toISOString(), last: true })]);
    await recordAudit(tx, { action: 'follow-up.record', caller, subject: caseRef, detail: { followUpId, ...found } }, at);
    return { followUpId, ...found, last: true };
  }

  private async alertMessages(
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
    // One report must not both clear the missed-visit alarm and end every visit that could verify it.
    if (found.stopped) return messages;
    if (!found.notReached) {
      // A report may be weeks old and undated, so it clears no missed visit later than the visit that it is about.
      const dueBy = followUp.dueAt > planned.dueAt ? followUp.dueAt : planned.dueAt;
      // If no later visit remains, the report clears later missed visits too, because it is the only way to report that the person was
      // found.
      const isLastChance = !(await isLaterOneListed(tx, planned, at));
      const silent = [followUpId, ...(await missedFollowUpIds(tx, caseRef, isLastChance ? null : dueBy, found.reachedAt))];
      messages.push(...silent.map((each) => attentionCleared(missedKey(each), at)));
    } else if (found.secondInARow) messages.push(twoMissedAlarm(followUp, at));
    return messages;
  }

  /** Raises AL-18 for visits not reported within the grace period (T-12), and AL-19 for the second in a row. Returns how many were due. */
  async raiseDue(portions: Portions): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const due = await portions.take(DUE_BATCH, (portion) => dueFollowUps(tx, at, portion));
      await lockCaseKeysOf(tx, due);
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

function requireSource(caller: Caller, partner: Parameters<typeof isPartnerStaff>[1], { told }: FollowUpReportDto): void {
  if (isPartnerStaff(caller, partner) || told !== undefined) return;
  throw invalidField('#/told', 'on-behalf', 'must say who at the partner reported it, and how');
}

/**
 * Records an out-of-turn report as an extra visit. Otherwise a person in danger would lose the planned visit, and a disappearance would go
 * unnoticed.
 */
async function insertExtraVisit(tx: Tx, planned: FollowUpRow, month: number, dto: FollowUpReportDto, at: Date): Promise<FollowUpRow> {
  // Contact reported for an earlier visit says nothing about today, and does not interrupt a later series of missed visits.
  const dueAt = !wasNotReached(dto) && (await hasLaterVisit(tx, planned.followUpId)) ? planned.dueAt : at;
  const extra = { followUpId: newId(), position: await positionBesidePlan(tx, planned.caseRef), month, dueAt };
  await insertPlan(tx, planned, [{ ...extra, overdueAt: dueAt }]);
  return { ...planned, ...extra, state: 'planned' };
}
