import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { EndedVisitsService } from './ended-visits.service.js';

const EVERY_MS = 60_000;

@Injectable()
export class EndedVisitsWorker extends DueTasks {
  constructor(visits: EndedVisitsService) {
    super(EVERY_MS, [{ name: 'ended visits', run: (portions) => visits.record(portions) }]);
  }
}
