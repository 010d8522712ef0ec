import { Injectable, Logger } from '@nestjs/common';
import type { OnApplicationBootstrap } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { InjectTransactions, SYSTEM, Transactions, versionAfterRestore } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { authoritiesNotSuspendedBy, advanceEventVersions, detectRestore } from './restore.queries.js';
import { SuspensionService } from './suspension.service.js';

const SYSTEM_MONITOR: Caller = {
  issuer: 'system',
  userId: 'system|restore',
  organisation: SYSTEM.organisation,
  roles: ['monitor'],
  name: 'system',
  machine: true,
};
const REASONS =
  'The data was restored from a backup, or a standby took over. The latest stops, objections and warnings may be lost until they are entered again.';

/**
 * Suspends every authority after a restore, until a monitor lifts the suspension (G-08). A restored copy lacks later stops, so its
 * approvals would otherwise be valid again.
 */
@Injectable()
export class RestoreService implements OnApplicationBootstrap {
  private readonly logger = new Logger('Restore');

  constructor(
    @InjectTransactions('worker') private readonly worker: Transactions,
    private readonly suspensions: SuspensionService,
    private readonly clock: Clock,
  ) {}

  /** Runs before the first request is served. */
  async onApplicationBootstrap(): Promise<void> {
    await this.suspendIfRestored();
  }

  /**
   * Returns the number of authorities suspended. The restore is marked as handled only once all are suspended, so an interrupted run
   * resumes next time.
   */
  suspendIfRestored(): Promise<number> {
    return this.worker.run(SYSTEM, async (tx) => {
      if (!(await detectRestore(tx))) return 0;
      const authorities = await authoritiesNotSuspendedBy(tx, SYSTEM_MONITOR.userId);
      for (const organisation of authorities) {
        const { returns } = await this.suspensions.order(SYSTEM_MONITOR, { organisation, source: 'monitor', reasons: REASONS });
        this.logger.warn({ organisation, returns }, 'restored, or a standby took over: returns are suspended until a monitor ends that');
      }
      await advanceEventVersions(tx, versionAfterRestore(this.clock.now()));
      return authorities.length;
    });
  }
}
