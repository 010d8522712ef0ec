import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { MatchScoringService } from './match-scoring.service.js';

@Injectable()
export class MatchScoringWorker extends DueTasks {
  constructor(scoring: MatchScoringService) {
    super('1s', [
      {
        id: 'possible identity matches',
        description: 'Scores possible identity matches that are waiting.',
        run: () => scoring.scoreWaiting(),
      },
    ]);
  }
}
