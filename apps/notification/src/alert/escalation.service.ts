import { Injectable } from '@nestjs/common';
import { DAY_MS, MINUTE_MS, MAX_AUDIENCE } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { DeliveryService } from '../delivery/delivery.service.js';
import { OnDuty } from '../organisation/on-duty.service.js';
import { Subscriptions } from '../routing/subscription/subscriptions.service.js';
import { alertEscalated, alertSettled, unreachableAudienceAlerts } from '../routing/alert-messages.js';
import { deleteOldClearings, takeUnacknowledged, writeEscalations } from './alert.queries.js';
import type { DueAlert, EscalationWrite } from './alert.queries.js';
import { reaches, tagOf, audienceThatCanAct } from '../routing/audience.js';
import { ClearingService } from './clearing.service.js';
import { noLaterThan } from './departure-deadline.js';
import { departuresOf } from './departure.queries.js';
import { acknowledgeBy, escalationOf, turnOnDuty } from './escalation.js';
import type { Escalation } from './escalation.js';
import { withEscalationAudience } from './escalation-state.js';
import { noticeOf } from './notice-of.js';
import { deleteOldStorms, settleGroups } from './storm.queries.js';
import { activeCutoff } from '../routing/presence/presence.service.js';

const DUE_BATCH = 100;
const CLEARING_DAYS = 30;

/** Escalates alerts that are not acknowledged in time (docs/reference/generated/alerts.md). */
@Injectable()
export class EscalationService {
  constructor(
    private readonly transactions: Transactions,
    private readonly subscriptions: Subscriptions,
    private readonly deliveries: DeliveryService,
    private readonly duty: OnDuty,
    private readonly clearings: ClearingService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** Escalates one batch, and returns the number of alerts that were due. */
  async escalateDue(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const due = await takeUnacknowledged(tx, at, DUE_BATCH);
      if (due.length === 0) return 0;
      await this.duty.refresh(tx, await this.subscriptions.refresh(tx));
      const steps = (await this.stillWaiting(tx, due, at)).map((alert) => ({ alert, escalation: escalationOf(alert, alert.escalations) }));
      const departureOf = await departuresOf(tx, due, at);
      const again = (alert: DueAlert): Date | null =>
        noLaterThan(acknowledgeBy(alert.code, alert.severity, at, this.duty.calendarsOf(alert.audience)), departureOf(alert));
      await writeEscalations(
        tx,
        steps.map(({ alert, escalation }) => writeOf(alert, escalation, again(alert))),
      );
      const escalated = steps.flatMap(({ alert, escalation }) => (escalation === null ? [] : [{ alert, escalation }]));
      await this.notify(tx, escalated, at);
      await this.outbox.add(
        tx,
        escalated.map(({ alert, escalation }) =>
          alertEscalated({ ...alert, version: alert.version + 1, audience: audienceOf(alert, escalation) }, escalation.to, at),
        ),
      );
      return due.length;
    });
  }

  /** Leaves out the groups that have no open member, and settles those instead. */
  private async stillWaiting(tx: Tx, due: readonly DueAlert[], at: Date): Promise<DueAlert[]> {
    const groupIds = due.filter(({ isGroup }) => isGroup).map(({ alertId }) => alertId);
    const settled = await settleGroups(tx, groupIds, at);
    await this.outbox.add(
      tx,
      settled.map((group) => alertSettled(withEscalationAudience(group), at)),
    );
    return due.filter((alert) => !settled.some(({ alertId }) => alertId === alert.alertId));
  }

  /** Notifies all recipients at the escalation level, and the next contact on duty among those who did not respond. */
  private async notify(tx: Tx, escalated: readonly Step[], at: Date): Promise<void> {
    const { roster } = this.duty;
    const occasionOf = (alert: DueAlert) => ({
      occasion: `escalated:${alert.alertId}:${alert.escalations + 1}`,
      notice: noticeOf({ ...alert, version: alert.version + 1 }, 'escalated', at),
    });
    const occasions = escalated.map(({ alert, escalation }) => ({
      ...occasionOf(alert),
      alert,
      able: audienceThatCanAct({ code: alert.code, audience: audienceOf(alert, escalation) }),
      to: this.subscriptions.matchingAlert({ ...alert, audience: audienceOf(alert, escalation) }),
    }));
    await this.deliveries.write(tx, occasions, at);
    const called = escalated.flatMap(({ alert, escalation }) =>
      [...roster.all(escalation.audience), ...roster.at(alert.audience, turnOnDuty(alert.severity, alert.escalations + 1))].map(
        (contact) => ({
          ...occasionOf(alert),
          contact,
        }),
      ),
    );
    await this.deliveries.writeDuty(tx, called, at);
    const counted = roster.activeSince(activeCutoff(at));
    const unreached = occasions.filter(({ able, to }) => !to.some((each) => reaches(able, each)) && counted.all(able).length === 0);
    await this.outbox.add(tx, unreachableAudienceAlerts(unreached.map(({ alert }) => alert), at)); // prettier-ignore
  }

  /** Closes alerts that were raised and cleared concurrently, and deletes old clearings. Returns 0, because one run does everything. */
  async reconcile(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      await this.clearings.closeMissed(tx, new Date(at.getTime() - 10 * MINUTE_MS), at);
      await deleteOldClearings(tx, new Date(at.getTime() - CLEARING_DAYS * DAY_MS));
      await deleteOldStorms(tx, new Date(at.getTime() - DAY_MS));
      return 0;
    });
  }
}

interface Step {
  readonly alert: DueAlert;
  readonly escalation: Escalation;
}

const audienceOf = (alert: DueAlert, escalation: Escalation) => [...escalation.audience, ...alert.audience].slice(0, MAX_AUDIENCE);

/** The alert is sent again each time its deadline passes, until it is acknowledged. */
function writeOf(alert: DueAlert, escalation: Escalation | null, again: Date | null): EscalationWrite {
  const { alertId } = alert;
  const tags = (escalation?.audience ?? []).map(tagOf);
  return { alertId, to: escalation?.to ?? null, acknowledgeBy: escalation === null ? null : again, tags };
}
