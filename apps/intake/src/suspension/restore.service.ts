import { Injectable, Logger } from '@nestjs/common';
import type { OnApplicationBootstrap } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import { authoritiesNotSuspendedBy, noteRestore } from './restore.queries.js';
import { SuspensionService } from './suspension.service.js';

const IN_A_MONITORS_PLACE: Caller = {
  issuer: 'system',
  userId: 'system|restore',
  organisation: SYSTEM.organisation,
  roles: ['monitor'],
  name: 'system',
  machine: true,
};
const REASONS = 'The data was restored from a backup. Stops, objections and warnings recorded since are lost until they are entered again.';

/** A dump knows of no stop that came after it, and its approvals stand again: every authority is suspended until a monitor ends that (G-08). */
@Injectable()
export class RestoreService implements OnApplicationBootstrap {
  private readonly logger = new Logger('Restore');

  constructor(
    @InjectTransactions('worker') private readonly worker: Transactions,
    private readonly suspensions: SuspensionService,
  ) {}

  /** Before the first request. The restore is noted only once all are suspended: a start that breaks off is carried on by the next. */
  async onApplicationBootstrap(): Promise<void> {
    await this.worker.run(SYSTEM, async (tx) => {
      if (!(await noteRestore(tx))) return;
      for (const organisation of await authoritiesNotSuspendedBy(tx, IN_A_MONITORS_PLACE.userId)) {
        const { returns } = await this.suspensions.order(IN_A_MONITORS_PLACE, { organisation, source: 'monitor', reasons: REASONS });
        this.logger.warn({ organisation, returns }, 'restored from a dump: returns are suspended until a monitor ends that');
      }
    });
  }
}
