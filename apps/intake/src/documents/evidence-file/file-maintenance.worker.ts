import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { FileMaintenance } from './file-maintenance.service.js';

@Injectable()
export class FileMaintenanceWorker extends DueTasks {
  constructor(maintenance: FileMaintenance) {
    super('1m', [
      {
        id: 'abandoned files',
        description: 'Deletes uploaded files that were never attached to a record.',
        run: () => maintenance.removeAbandoned(),
      },
      { id: 'erased files', every: '1h', description: 'Deletes the files of erased cases.', run: () => maintenance.removeErased() },
      {
        id: 'incoming folder',
        every: '1h',
        description: 'Deletes files that were being written when their process ended.',
        run: () => maintenance.sweepIncoming(),
      },
    ]);
  }
}
