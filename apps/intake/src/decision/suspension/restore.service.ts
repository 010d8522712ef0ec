import { Injectable, Logger } from '@nestjs/common';
import type { OnApplicationBootstrap } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { InjectTransactions, SYSTEM, Transactions, versionAfterRestore } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { authoritiesNotSuspendedBy, countEventsFrom, noteRestore } from './restore.queries.js';
import { SuspensionService } from './suspension.service.js';

const IN_A_MONITORS_PLACE: Caller = {
  issuer: 'system',
  userId: 'system|restore',
  organisation: SYSTEM.organisation,
  roles: ['monitor'],
  name: 'system',
  machine: true,
};
const REASONS =
  'The data was restored from a backup, or a standby took over. The latest stops, objections and warnings may be lost until they are entered again.';

/** A copy knows of no stop that came after it, and its approvals stand again: every authority is suspended until a monitor ends that (G-08). */
@Injectable()
export class RestoreService implements OnApplicationBootstrap {
  private readonly logger = new Logger('Restore');

  constructor(
    @InjectTransactions('worker') private readonly worker: Transactions,
    private readonly suspensions: SuspensionService,
    private readonly clock: Clock,
  ) {}

  /** Before the first request. */
  async onApplicationBootstrap(): Promise<void> {
    await this.suspendIfRestored();
  }

  /** The restore is noted only once all are suspended: what breaks off is carried on the next time. Returns how many authorities. */
  suspendIfRestored(): Promise<number> {
    return this.worker.run(SYSTEM, async (tx) => {
      if (!(await noteRestore(tx))) return 0;
      const authorities = await authoritiesNotSuspendedBy(tx, IN_A_MONITORS_PLACE.userId);
      for (const organisation of authorities) {
        const { returns } = await this.suspensions.order(IN_A_MONITORS_PLACE, { organisation, source: 'monitor', reasons: REASONS });
        this.logger.warn({ organisation, returns }, 'restored, or a standby took over: returns are suspended until a monitor ends that');
      }
      await countEventsFrom(tx, versionAfterRestore(this.clock.now()));
      return authorities.length;
    });
  }
}
