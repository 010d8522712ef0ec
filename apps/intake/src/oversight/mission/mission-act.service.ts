import { Injectable } from '@nestjs/common';
import type { Act, Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, NotFoundOrDenied, Problem } from '@safeguard/platform';
import { MissionKeys } from './mission-keys.service.js';
import type { MissionCipher } from './mission-keys.service.js';
import { addCases, findMission, lockMission } from './mission.queries.js';
import type { Mission } from './mission.queries.js';

export const missionNotFound = (): NotFoundOrDenied =>
  new NotFoundOrDenied('This mission does not exist, or you do not have access to it.');

export function refuseOnceIssued({ issuedAt }: Mission): void {
  if (issuedAt !== null) throw new Problem('report-issued', 409, 'The report is issued and cannot be changed. Add an addendum instead.');
}

interface MissionContext {
  readonly tx: Tx;
  readonly mission: Mission;
  readonly cipher: MissionCipher;
  readonly now: Date;
}

interface MissionChange {
  /** For the audit entry: codes and references only. */
  readonly detail: Readonly<Record<string, unknown>>;
  readonly alerts?: readonly object[];
}

/**
 * Wraps every change to a mission. It loads the keys, then locks the mission, applies the change, and writes the audit entry and alerts in
 * one transaction.
 */
@Injectable()
export class MissionActService {
  constructor(
    private readonly transactions: Transactions,
    private readonly keys: MissionKeys,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /**
   * Runs a change to a mission and returns its `answer` field. Throws `not-found` (404) unless the mission belongs to the caller's
   * monitoring body.
   */
  async perform<T extends { readonly missionId: string }>(
    caller: Caller,
    action: Act,
    answer: T,
    work: (within: MissionContext) => Promise<MissionChange>,
  ): Promise<T> {
    const { missionId } = answer;
    const seen = await this.transactions.run(caller, (tx) => findMission(tx, missionId));
    if (seen === undefined) throw missionNotFound();
    const cipher = await this.keys.of(seen);
    return this.transactions.answer(caller, async (tx) => {
      const mission = await lockMission(tx, missionId);
      if (mission === undefined) throw missionNotFound();
      // Adds the cases that were booked onto the journey since the last change.
      await addCases(tx, missionId, cipher.copiesFor(mission));
      const now = this.clock.now();
      const { detail, alerts = [] } = await work({ tx, mission, cipher, now });
      await recordAudit(tx, { action, caller, subject: missionId, detail }, now);
      await this.outbox.add(tx, alerts);
      return answer;
    });
  }
}
