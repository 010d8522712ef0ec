import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { LeaverAlerts } from './leaver-alerts.service.js';

@Injectable()
export class LeaverWorker extends DueTasks {
  constructor(alerts: LeaverAlerts) {
    super('2s', [
      {
        id: 'open cases of leavers',
        description: 'Raises alerts for open cases whose officer has left.',
        run: () => alerts.update(),
        runsWhileClockInDoubt: true,
      },
    ]);
  }
}
