import { Injectable } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { SYSTEM, Transactions, versionAfterRestore } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { noteCopy } from './restore.queries.js';

/** Intake keeps one report for each version of a case, also those that a backup of this database does not have. */
@Injectable()
export class RestoreService implements OnModuleInit {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  /** Before timers, messages and requests. Once is enough: a service starts anew when its database is replaced under it. */
  onModuleInit(): Promise<void> {
    return this.transactions.run(SYSTEM, (tx) => noteCopy(tx, versionAfterRestore(this.clock.now())));
  }
}
