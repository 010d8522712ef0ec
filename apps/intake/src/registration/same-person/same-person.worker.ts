import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { DuplicateRescanService } from './duplicate-rescan.service.js';

const EVERY_MS = 30_000;

/** Two registrations of one person at the same moment do not see each other; half a minute later both are seen. */
@Injectable()
export class SamePersonWorker extends DueTasks {
  constructor(looks: DuplicateRescanService) {
    super(EVERY_MS, [{ name: 'the same person twice', run: (portions) => looks.next(portions) }]);
  }
}
