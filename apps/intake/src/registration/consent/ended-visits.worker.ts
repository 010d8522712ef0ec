import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { EndedVisitsService } from './ended-visits.service.js';

@Injectable()
export class EndedVisitsWorker extends DueTasks {
  constructor(visits: EndedVisitsService) {
    super('1m', [
      {
        id: 'ended visits',
        description: 'Records a withdrawal of consent when the person ends follow-up visits.',
        run: (portions) => visits.record(portions),
      },
    ]);
  }
}
