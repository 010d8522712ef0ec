import { Injectable } from '@nestjs/common';
import { HOUR_MS } from '@safeguard/contracts';
import { atMostEvery, DueTasks } from '@safeguard/platform';
import { FileMaintenance } from './file-maintenance.service.js';

const EVERY_MS = 60_000;

@Injectable()
export class FileMaintenanceWorker extends DueTasks {
  constructor(upkeep: FileMaintenance) {
    super(EVERY_MS, [
      { name: 'abandoned files', run: () => upkeep.removeAbandoned() },
      { name: 'erased files', run: atMostEvery(HOUR_MS, () => upkeep.removeErased()) },
      { name: 'incoming folder', run: atMostEvery(HOUR_MS, () => upkeep.sweepIncoming()) },
    ]);
  }
}
