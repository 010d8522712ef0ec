import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { RestoreService } from './restore.service.js';

const EVERY_MS = 5_000;

/** A standby takes over while intake runs. */
@Injectable()
export class RestoreWorker extends DueTasks {
  constructor(restores: RestoreService) {
    super(EVERY_MS, [{ name: 'another copy of the database', run: () => restores.suspendIfRestored() }]);
  }
}
