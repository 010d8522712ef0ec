import { Injectable } from '@nestjs/common';
import { DAY_MS } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { Clock, Problem, Turns } from '@safeguard/platform';
import { countSent } from './invitation.queries.js';

const BUSY = 'Other invitations are being sent, and this one was not created. Try again later.';
const WAIT_MS = 10_000;
const MAX_PER_DAY = 100;

/** Limits invitations, so that no user can block others from inviting or send mass mail through this service. */
@Injectable()
export class SendingLimits {
  /**
   * Queues invitations, because each holds a database connection until its mail is accepted. A hanging mail server would otherwise leave no
   * connections for signing in.
   */
  private readonly sharedQueue = new Turns(BUSY, WAIT_MS);
  private readonly organisationQueues = new Map<string, Turns>();

  constructor(private readonly clock: Clock) {}

  /** Queues the send. Each organisation has one place in the shared queue. Throws `service-unavailable` (503). */
  async inTurn<T>({ organisation }: Caller, send: () => Promise<T>): Promise<T> {
    const own = this.organisationQueues.get(organisation) ?? new Turns(BUSY, WAIT_MS);
    this.organisationQueues.set(organisation, own);
    const endOwn = await own.take();
    try {
      const end = await this.sharedQueue.take();
      return await send().finally(end);
    } finally {
      endOwn();
    }
  }

  /**
   * Enforces the daily invitation limit. A partner's coordinators share one limit, because each can create more coordinators. Each officer
   * has a separate limit, or one officer could block all lawyers' invitations.
   */
  async refuseTooMany(tx: Tx, { organisation, userId, roles }: Caller): Promise<void> {
    const by = roles.includes('partner-coordinator') ? null : userId;
    if ((await countSent(tx, organisation, by, new Date(this.clock.now().getTime() - DAY_MS))) >= MAX_PER_DAY)
      throw new Problem('too-many-invitations', 409, `You can send at most ${String(MAX_PER_DAY)} invitations a day. Try again tomorrow.`);
  }
}
