import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { DuplicateRescanService } from './duplicate-rescan.service.js';

/** Runs the duplicate rescan every 30 seconds, because concurrent registrations of the same person cannot detect each other. */
@Injectable()
export class SamePersonWorker extends DueTasks {
  constructor(rescan: DuplicateRescanService) {
    super('30s', [
      {
        id: 'the same person twice',
        description: 'Looks for duplicates among recent registrations.',
        run: (portions) => rescan.next(portions),
      },
    ]);
  }
}
