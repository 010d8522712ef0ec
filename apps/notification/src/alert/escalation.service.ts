import { Injectable } from '@nestjs/common';
import { DAY_MS, MINUTE_MS, MOST_AUDIENCE } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { DeliveryService } from '../delivery/delivery.service.js';
import { OnDuty } from '../organisation/on-duty.service.js';
import { Subscriptions } from '../subscription/subscriptions.service.js';
import { alertEscalated, alertSettled, nobodyTold } from './alert-messages.js';
import { forgetClearings, takeUnacknowledged, writeEscalations } from './alert.queries.js';
import type { DueAlert, EscalationWrite } from './alert.queries.js';
import { reaches, tagOf, withoutThoseItIsAbout } from './audience.js';
import { ClearingService } from './clearing.service.js';
import { acknowledgeBy, escalationOf, turnOnDuty } from './escalation.js';
import type { Escalation } from './escalation.js';
import { withThoseAbove } from './gone-up.js';
import { noticeOf } from './notice-of.js';
import { forgetStorms, settleGroups } from './storm.queries.js';
import { stillHereOn } from '../presence/presence.service.js';

const DUE_BATCH = 100;
const CLEARING_DAYS = 30;

/** Acknowledge or escalate (docs/reference/generated/alerts.md): what nobody takes on goes up the chain. */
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

  /** Returns how many were due. */
  async escalateDue(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const due = await takeUnacknowledged(tx, at, DUE_BATCH);
      if (due.length === 0) return 0;
      await this.duty.refresh(tx, await this.subscriptions.refresh(tx));
      const steps = (await this.stillWaiting(tx, due, at)).map((alert) => ({ alert, escalation: escalationOf(alert, alert.escalations) }));
      const again = (alert: DueAlert): Date | null => acknowledgeBy(alert.code, alert.severity, at, this.duty.calendarsOf(alert.audience));
      await writeEscalations(
        tx,
        steps.map(({ alert, escalation }) => writeOf(alert, escalation, again(alert))),
      );
      const told = steps.flatMap(({ alert, escalation }) => (escalation === null ? [] : [{ alert, escalation }]));
      await this.tell(tx, told, at);
      await this.outbox.add(
        tx,
        told.map(({ alert, escalation }) =>
          alertEscalated({ ...alert, version: alert.version + 1, audience: audienceOf(alert, escalation) }, escalation.to, at),
        ),
      );
      return due.length;
    });
  }

  /** Without the groups of which no member is open any more: those are settled instead. */
  private async stillWaiting(tx: Tx, due: readonly DueAlert[], at: Date): Promise<DueAlert[]> {
    const groupIds = due.filter(({ isGroup }) => isGroup).map(({ alertId }) => alertId);
    const settled = await settleGroups(tx, groupIds, at);
    await this.outbox.add(
      tx,
      settled.map((group) => alertSettled(withThoseAbove(group), at)),
    );
    return due.filter((alert) => !settled.some(({ alertId }) => alertId === alert.alertId));
  }

  /** Whoever it goes up to, all of them; and of those who were silent the next in their order. */
  private async tell(tx: Tx, told: readonly Step[], at: Date): Promise<void> {
    const { roster } = this.duty;
    const occasionOf = (alert: DueAlert) => ({
      occasion: `escalated:${alert.alertId}:${alert.escalations + 1}`,
      notice: noticeOf({ ...alert, version: alert.version + 1 }, 'escalated', at),
    });
    const occasions = told.map(({ alert, escalation }) => ({
      ...occasionOf(alert),
      alert,
      able: withoutThoseItIsAbout({ code: alert.code, audience: audienceOf(alert, escalation) }),
      to: this.subscriptions.toTell({ ...alert, audience: audienceOf(alert, escalation) }),
    }));
    await this.deliveries.write(tx, occasions, at);
    const called = told.flatMap(({ alert, escalation }) =>
      [...roster.all(escalation.audience), ...roster.at(alert.audience, turnOnDuty(alert.severity, alert.escalations + 1))].map(
        (contact) => ({
          ...occasionOf(alert),
          contact,
        }),
      ),
    );
    await this.deliveries.writeDuty(tx, called, at);
    const counted = roster.hereSince(stillHereOn(at));
    const untold = occasions.filter(({ able, to }) => !to.some((each) => reaches(able, each)) && counted.all(able).length === 0);
    await this.outbox.add(tx, nobodyTold(untold.map(({ alert }) => alert), at)); // prettier-ignore
  }

  /** Closes what was raised and cleared in the same moment; forgets old clearings. Returns 0: one round does it all. */
  async reconcile(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      await this.clearings.closeMissed(tx, new Date(at.getTime() - 10 * MINUTE_MS), at);
      await forgetClearings(tx, new Date(at.getTime() - CLEARING_DAYS * DAY_MS));
      await forgetStorms(tx, new Date(at.getTime() - DAY_MS));
      return 0;
    });
  }
}

interface Step {
  readonly alert: DueAlert;
  readonly escalation: Escalation;
}

const audienceOf = (alert: DueAlert, escalation: Escalation) => [...escalation.audience, ...alert.audience].slice(0, MOST_AUDIENCE);

/** Until somebody acknowledges it is told again each time its deadline passes. */
function writeOf(alert: DueAlert, escalation: Escalation | null, again: Date | null): EscalationWrite {
  const { alertId } = alert;
  const tags = (escalation?.audience ?? []).map(tagOf);
  return { alertId, to: escalation?.to ?? null, acknowledgeBy: escalation === null ? null : again, tags };
}
