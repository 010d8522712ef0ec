import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { ComplaintDeadlines } from './complaint-deadlines.service.js';

@Injectable()
export class ComplaintWorker extends DueTasks {
  constructor(deadlines: ComplaintDeadlines) {
    super('1m', [
      { id: 'overdue complaints', description: 'Raises alerts for unanswered complaints.', run: () => deadlines.alertOverdue() },
      {
        id: 'erasure of complaints',
        every: '1h',
        description: 'Erases complaints after their retention period.',
        run: () => deadlines.eraseExpired(),
      },
    ]);
  }
}
