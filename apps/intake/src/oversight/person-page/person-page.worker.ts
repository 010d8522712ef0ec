import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { SingleUseForms } from './single-use-forms.service.js';

@Injectable()
export class PersonPageWorker extends DueTasks {
  constructor(forms: SingleUseForms) {
    super('1m', [
      {
        id: 'used forms',
        every: '1h',
        description: 'Deletes the expired single-use tokens of the person’s page.',
        run: () => forms.deleteExpired(),
      },
    ]);
  }
}
