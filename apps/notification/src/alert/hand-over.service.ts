import { Injectable } from '@nestjs/common';
import type { AttentionRaised, ReturnHandedOver } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { stillHereOn } from '../presence/presence.service.js';
import { closeAbandoned } from './abandoned.queries.js';
import { alertSettled } from './alert-messages.js';
import { AlertService } from './alert.service.js';
import { closePutOff } from './call-again.queries.js';
import { closeLeftBehind, forgetHandOvers, noteHandOvers, OF_THE_CASE } from './hand-over.queries.js';
import type { LeftAlert } from './hand-over.queries.js';

/** So late an alarm for the former authority may still come. */
const KNOWN_MS = 30 * 24 * 60 * 60_000;
const AT_A_TIME = 100;

/** That somebody is in danger abroad is for whoever has her case now: the former authority could end the alarm and do nothing else. */
@Injectable()
export class HandOverService {
  constructor(
    private readonly transactions: Transactions,
    private readonly alerts: AlertService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  async hear(tx: Tx, messages: readonly ReturnHandedOver[]): Promise<void> {
    await noteHandOvers(tx, messages, this.clock.now());
    await this.move(tx);
  }

  /**
   * Moves alarms that arrived after the hand-over, from a service that had not heard of it. Then come the calls that were put off, for
   * whoever has the case by now: returns how many.
   */
  async reconcile(): Promise<number> {
    await this.transactions.run(SYSTEM, async (tx) => {
      await this.move(tx);
      await forgetHandOvers(tx, new Date(this.clock.now().getTime() - KNOWN_MS));
    });
    // By itself: a call that fails keeps no alarm from moving.
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const due = await closePutOff(tx, at, AT_A_TIME);
      await this.replace(tx, due, at);
      return due.length;
    });
  }

  /** An alarm does not leave with whoever took it on. Returns how many came back. */
  takeBack(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const left = await closeAbandoned(tx, stillHereOn(at), at, AT_A_TIME);
      await this.replace(tx, left, at);
      return left.length;
    });
  }

  private async move(tx: Tx): Promise<void> {
    const at = this.clock.now();
    await this.replace(tx, await closeLeftBehind(tx, at), at);
  }

  private async replace(tx: Tx, left: readonly LeftAlert[], at: Date): Promise<void> {
    if (left.length === 0) return;
    await this.outbox.add(
      tx,
      left.map((alert) => alertSettled(alert, at)),
    );
    await raiseAnew(this.alerts, tx, left);
  }
}

/**
 * As it was raised and then as it was said again, each under its own time: a clearing or a guardian's end that is still on its way may lie
 * between the two, and the second be a graver alarm for others.
 */
export async function raiseAnew(alerts: AlertService, tx: Tx, left: readonly LeftAlert[]): Promise<void> {
  const courses = new Map(left.map(({ dedupeKey, course }) => [dedupeKey, course]));
  const first = left.filter(({ isCallPutOff }) => isCallPutOff !== true).map((alert) => forAuthority(firstSaid(alert), alert));
  const again = left
    .filter(({ stillAt, raisedAt, isCallPutOff }) => isCallPutOff === true || stillAt > raisedAt)
    .map((alert) => forAuthority(lastSaid(alert), alert));
  await alerts.raise(tx, first, courses);
  await alerts.raise(tx, again, courses);
}

function firstSaid({
  code,
  severity,
  dedupeKey,
  caseRef,
  country,
  dueAt,
  reasons,
  audience,
  authority,
  raisedAt,
}: LeftAlert): AttentionRaised {
  return {
    ...{ code, severity, dedupeKey, caseRef, country, authority, audience },
    at: raisedAt.toISOString(),
    dueAt: dueAt?.toISOString() ?? null,
    reasons: [...reasons],
  } as AttentionRaised;
}

export const lastSaid = (alert: LeftAlert): AttentionRaised =>
  Object.assign(firstSaid(alert), alert.saidAgain, { at: alert.stillAt.toISOString() });

function forAuthority(said: AttentionRaised, { authority }: LeftAlert): AttentionRaised {
  if (authority === null) return said;
  const audience = said.audience.map((entry) =>
    OF_THE_CASE.includes(entry.role) && entry.account === undefined ? { role: entry.role, organisation: authority } : entry,
  );
  return Object.assign(said, { authority, audience });
}
