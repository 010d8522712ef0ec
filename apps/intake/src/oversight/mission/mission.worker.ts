import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { MonitoringDeadlines } from './monitoring-deadlines.service.js';

@Injectable()
export class MissionWorker extends DueTasks {
  constructor(deadlines: MonitoringDeadlines) {
    super('1m', [
      { id: 'overdue mission reports', description: 'Raises alerts for overdue mission reports.', run: () => deadlines.watchReports() },
      {
        id: 'overdue recommendations',
        description: 'Raises alerts for unanswered recommendations.',
        run: () => deadlines.watchRecommendations(),
      },
      {
        id: 'retention of recommendations',
        every: '1h',
        description: 'Deletes recommendations after their retention period.',
        run: () => deadlines.deleteExpiredRecommendations(),
      },
    ]);
  }
}
