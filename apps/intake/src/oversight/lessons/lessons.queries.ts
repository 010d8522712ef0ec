import type { Tx } from '@safeguard/persistence';
import type { Lesson } from './lesson.js';

export function lessonsOf(tx: Tx, year: number): Promise<Lesson[]> {
  return tx.query<Lesson[]>(
    `SELECT return_basis AS "returnBasis", destination_country AS "destinationCountry", outcome, at_least AS "atLeast" FROM yearly_outcome_counts($1)`,
    [year],
  );
}
