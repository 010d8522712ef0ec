import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { DocumentSampleService } from './document-sample.service.js';

@Injectable()
export class DocumentSampleWorker extends DueTasks {
  constructor(samples: DocumentSampleService) {
    super('1m', [
      {
        id: 'month of the document sample',
        every: '1h',
        description: 'Fixes and publishes the past month’s list for the document sample.',
        run: () => samples.closeMonth(),
      },
    ]);
  }
}
