import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { LinkedTracingService } from './linked-tracing.service.js';

@Injectable()
export class LinkedTracingWorker extends DueTasks {
  constructor(tracing: LinkedTracingService) {
    super('1m', [
      {
        id: 'refused tracing',
        description: 'Ends family tracing that the person refused on a linked case.',
        run: (portions) => tracing.endRefused(portions),
      },
    ]);
  }
}
