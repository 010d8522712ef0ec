import { Injectable } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { SYSTEM, Transactions, versionAfterRestore } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { recordDatabaseCopy } from './restore.queries.js';

/** Advances report versions after a restore. Intake keeps one report per version of a case, including those that the backup lacks. */
@Injectable()
export class RestoreService implements OnModuleInit {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  /** Runs before timers, messages and requests. Once is enough, because a service restarts when its database is replaced. */
  onModuleInit(): Promise<void> {
    return this.transactions.run(SYSTEM, (tx) => recordDatabaseCopy(tx, versionAfterRestore(this.clock.now())));
  }
}
