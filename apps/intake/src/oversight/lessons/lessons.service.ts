import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import { Clock, FieldProblems } from '@safeguard/platform';
import type { LessonsDto } from './lessons.dto.js';
import { lessonsOf } from './lessons.queries.js';

/**
 * Counts return outcomes for research, only for persons whose consent (CN-07) is still valid. Counts cover a completed year, in multiples
 * of five and without totals, so comparing responses reveals no individual.
 */
@Injectable()
export class LessonsService {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  async of(caller: Caller, year: number): Promise<LessonsDto> {
    if (year >= this.clock.now().getUTCFullYear())
      throw new FieldProblems([{ pointer: '#/year', rule: 'year-over', detail: 'must be a year that has ended' }]);
    return { year, items: await this.transactions.run(caller, (tx) => lessonsOf(tx, year)) };
  }
}
