import { Injectable, Logger } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { IssuerConfig } from '../../issuer.config.js';
import type { OnBehalfOf } from './case-access.client.js';
import type { Invitation } from './invitation.js';
import { waitingInvitations } from './invitation.queries.js';

const TIMEOUT_MS = 3_000;

type Sent = Pick<Invitation, 'invitedBy' | 'invitedAt'>;

/** The invitations that one operator sent on one day share an alert, so that a list of fifty causes one e-mail. */
const batchOf = ({ invitedBy, invitedAt }: Sent): string => `${dayOf(invitedAt)} ${invitedBy}`;

/** Asks intake to raise and close the alert for the second operator, because the issuer is not connected to the broker. */
@Injectable()
export class WaitingAlert {
  private readonly logger = new Logger('WaitingAlert');

  constructor(
    private readonly config: IssuerConfig,
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  /** Call it after an operator's change to these invitations is committed. A failure is only logged, because the change is already made. */
  async update(changed: readonly Sent[], { authorization }: OnBehalfOf): Promise<void> {
    try {
      const waiting = await this.transactions.run(SYSTEM, (tx) => waitingInvitations(tx, this.clock.now()));
      for (const [batch, { invitedBy, invitedAt }] of new Map(changed.map((each) => [batchOf(each), each]))) {
        const until = waiting.findLast((each) => batchOf(each) === batch)?.expiresAt;
        const response = await fetch(new URL('/api/waiting-invitations', this.config.ISSUER_INTAKE_URL), {
          method: 'POST',
          headers: { authorization, 'content-type': 'application/json' },
          body: JSON.stringify({ invitedBy, day: dayOf(invitedAt), until }),
          redirect: 'error',
          signal: AbortSignal.timeout(TIMEOUT_MS),
        });
        if (!response.ok) throw new Error(`intake answered ${String(response.status)}`);
      }
    } catch (cause) {
      this.logger.warn({ err: cause }, 'the alert about waiting invitations was not updated');
    }
  }
}
