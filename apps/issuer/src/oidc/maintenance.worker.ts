import { Injectable } from '@nestjs/common';
import { InjectDataSource } from '@nestjs/typeorm';
import { purgeAnswersTask, SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, DueTasks, ReadinessChecks } from '@safeguard/platform';
import { DataSource } from 'typeorm';
import { Ceremonies } from '../credential/ceremonies.service.js';
import { purgeRecords } from './provider-record.queries.js';
import { SignInProvider } from './sign-in-provider.service.js';

const PURGE_BATCH_SIZE = 1_000;

/** Rotates the signing keys and deletes expired records, once a minute. */
@Injectable()
export class MaintenanceWorker extends DueTasks {
  constructor(
    provider: SignInProvider,
    ceremonies: Ceremonies,
    clock: Clock,
    readiness: ReadinessChecks,
    transactions: Transactions,
    @InjectDataSource() database: DataSource,
  ) {
    super('1m', [
      { id: 'signing keys', description: 'Rotates the keys that sign tokens.', run: () => provider.renew().then(() => 0) },
      {
        id: 'records of the provider',
        description: 'Deletes expired sessions, codes and tokens.',
        run: () => transactions.run(SYSTEM, (tx) => purgeRecords(tx, clock.now(), PURGE_BATCH_SIZE)),
      },
      { id: 'unanswered pages', description: 'Deletes expired sign-in steps.', run: () => ceremonies.purge() },
      purgeAnswersTask(database),
    ]);
    readiness.register('database', () => database.query('SELECT 1').then(() => undefined));
  }
}
