import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { RestoreService } from './restore.service.js';

/** Detects that a standby database has taken over while intake is running. */
@Injectable()
export class RestoreWorker extends DueTasks {
  protected override readonly restsWhileIdle = false;

  constructor(restores: RestoreService) {
    super('5s', [
      {
        id: 'another copy of the database',
        description: 'Suspends approvals when a standby or restored database takes over.',
        run: () => restores.suspendIfRestored(),
      },
    ]);
  }
}
