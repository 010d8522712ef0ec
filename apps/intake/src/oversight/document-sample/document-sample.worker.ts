import { Injectable } from '@nestjs/common';
import { HOUR_MS } from '@safeguard/contracts';
import { atMostEvery, DueTasks } from '@safeguard/platform';
import { DocumentSampleService } from './document-sample.service.js';

const EVERY_MS = 60_000;

@Injectable()
export class DocumentSampleWorker extends DueTasks {
  constructor(samples: DocumentSampleService) {
    super(EVERY_MS, [{ name: 'month of the document sample', run: atMostEvery(HOUR_MS, () => samples.closeMonth()) }]);
  }
}
